# Helm would print this id as 1.000000004711e+12.
restore:
  backup: 1000000004711
  options: [--take-over]
