"""read.py CATALOG-URL TABLE [PROPERTY=VALUE ...]: prints each row as a line of JSON, with the Python type of all that JSON lacks."""
import json
import sys

from pyiceberg.catalog import load_catalog

url, name, *properties = sys.argv[1:]
settings = dict(each.split("=", 1) for each in properties)
if "auth" in settings:
    settings["auth"] = json.loads(settings["auth"])
catalog = load_catalog("odradek", uri=url, **settings)
assert any(".".join(table) == name for namespace in catalog.list_namespaces() for table in catalog.list_tables(namespace)), "not listed"
for row in catalog.load_table(name).scan().to_arrow().to_pylist():
    print(json.dumps(row, separators=(",", ":"), default=lambda value: f"{type(value).__name__} {value}"))
