package io.odradek.sim;

import io.odradek.controller.ControllerCore;
import io.odradek.sim.net.StreamNetwork;
import io.odradek.sim.node.SimEnvironment;
import io.odradek.sim.node.SimHost;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Injects {@link ZoneFault}s. Those without a duration of their own last until the network heals and the hosts are started. */
final class ZoneFaultInjector {
    private static final long MS = 1_000_000;

    private final SimEnvironment world;
    private final ZoneLayout layout;
    private final List<SimHost> hosts;
    private final Map<String, List<Integer>> clientsByRack = new HashMap<>();

    ZoneFaultInjector(SimEnvironment world, ZoneLayout layout, List<SimHost> hosts) {
        this.world = world;
        this.layout = layout;
        this.hosts = hosts;
    }

    /** Cuts between racks then also apply to that client. */
    void placeClient(int host, String rack) {
        clientsByRack.computeIfAbsent(rack, _ -> new ArrayList<>()).add(host);
    }

    /** Returns the racks that the fault separates from others; for a cut between two, the cluster may keep either. */
    List<String> inject(ZoneFault fault, RandomGenerator random) {
        List<String> racks = shuffled(layout.racks(), random);
        List<SimHost> brokers = shuffled(hosts.subList(0, layout.brokers().size()), random);
        world.note("%s; racks %s, brokers %d and %d"
                .formatted(fault, racks, brokers.get(0).id(), brokers.get(1).id()));
        switch (fault) {
            case CONTROL_RESET -> resetControlConnections();
            case CONTROL_PROXY_RESTARTS -> {
                controllers().forEach(controller -> cutOff(controller, racks));
                resetControlConnections();
                world.scheduler().after(random.nextLong(4_000) * MS, world.streams()::heal);
            }
            case CONTROLLER_DISKS_STALL -> controllers().forEach(host -> host.stallMetadataDisk(12_000 * MS));
            case ACTIVE_CONTROLLER_CUT_OFF -> {
                List<String> some = racks.subList(0, 1 + random.nextInt(racks.size()));
                controllers().filter(ZoneFaultInjector::isActive).forEach(active -> cutOff(active, some));
            }
            case ACTIVE_CONTROLLER_REJECTED -> {
                List<String> some = racks.subList(0, 1 + random.nextInt(racks.size()));
                controllers()
                        .filter(host -> isActive(host) && !layout.brokers().contains(host.id()))
                        .forEach(active -> brokers.stream()
                                .filter(broker -> some.contains(layout.rackOf(broker.id())))
                                .forEach(active::rejectControlTraffic));
            }
            case ALL_CONTROLLERS_CUT_OFF -> controllers().forEach(controller -> cutOff(controller, racks));
            case NEW_ADDRESS -> restartAt(brokers.getFirst(), StreamNetwork.NOWHERE, 30_000);
            case SWAPPED_ADDRESSES -> {
                restartAt(brokers.get(0), brokers.get(1).id(), 10_000);
                restartAt(brokers.get(1), brokers.get(0).id(), 10_000);
            }
            case RACKS_CUT, RACKS_CUT_ONE_WAY -> {
                cut(racks.get(0), racks.get(1));
                if (fault == ZoneFault.RACKS_CUT) {
                    cut(racks.get(1), racks.get(0));
                }
                return racks.subList(0, 2);
            }
            case RACK_ISOLATED -> {
                layout.rackByNode().values().stream().distinct().sorted().forEach(other -> {
                    cut(racks.getFirst(), other);
                    cut(other, racks.getFirst());
                });
                return racks.subList(0, 1);
            }
            case RACK_LOST -> {
                hostsIn(racks.getFirst()).forEach(SimHost::cutPower);
                return racks.subList(0, 1);
            }
        }
        return List.of();
    }

    Stream<SimHost> hostsIn(String rack) {
        return hosts.stream().filter(host -> layout.rackOf(host.id()).equals(rack));
    }

    private static <T> List<T> shuffled(List<T> items, RandomGenerator random) {
        List<T> copy = new ArrayList<>(items);
        Collections.shuffle(copy, random);
        return copy;
    }

    private Stream<SimHost> controllers() {
        return hosts.stream().filter(host -> host.plan().controller());
    }

    private static boolean isActive(SimHost host) {
        ControllerCore controller = host.controller();
        return controller != null && controller.active();
    }

    private void resetControlConnections() {
        controllers().forEach(controller -> {
            controller.resetControlPort();
            layout.controllers().stream()
                    .filter(other -> other > controller.id())
                    .forEach(other -> world.raftNetwork().reset(controller.id(), other));
        });
    }

    private void cutOff(SimHost controller, List<String> racks) {
        racks.stream()
                .flatMap(this::hostsIn)
                .filter(host -> host.id() != controller.id())
                .forEach(controller::blockControlPort);
    }

    /** @param staleHost where the other nodes look for it until {@code staleMs} have passed */
    private void restartAt(SimHost broker, int staleHost, long staleMs) {
        broker.stop();
        startOnceDown(broker, () -> {
            layout.nodes().stream()
                    .filter(node -> node != broker.id())
                    .forEach(node -> broker.misdirect(node, staleHost));
            world.scheduler()
                    .after(staleMs * MS, () -> layout.nodes().forEach(node -> broker.misdirect(node, broker.id())));
        });
    }

    private void startOnceDown(SimHost host, Runnable beforeStart) {
        int incarnation = host.startCount();
        world.scheduler().after(100 * MS, () -> {
            if (!host.isUp()) {
                beforeStart.run();
                host.start();
            } else if (host.startCount() == incarnation) {
                startOnceDown(host, beforeStart);
            }
        });
    }

    private void cut(String fromRack, String toRack) {
        if (fromRack.equals(toRack)) {
            return;
        }
        for (int from : machinesIn(fromRack)) {
            for (int to : machinesIn(toRack)) {
                world.raftNetwork().cut(from, to);
                world.streams().cut(from, to);
            }
        }
    }

    private List<Integer> machinesIn(String rack) {
        return Stream.concat(layout.nodesIn(rack).stream(), clientsByRack.getOrDefault(rack, List.of()).stream())
                .toList();
    }
}
