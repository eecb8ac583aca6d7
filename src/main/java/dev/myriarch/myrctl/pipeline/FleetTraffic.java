package dev.myriarch.myrctl.pipeline;

import dev.myriarch.lib.otlp.OtlpSignal;
import dev.myriarch.platform.gen.view.FleetFlowView;
import dev.myriarch.platform.gen.view.FlowBytesView;
import dev.myriarch.platform.gen.view.FlowComponentSignalView;
import dev.myriarch.platform.gen.view.FlowComponentView;
import java.util.Optional;
import java.util.OptionalDouble;

/** The current rates of a fleet, or why they are not known. */
public sealed interface FleetTraffic {
    /** Looks the rates up. Commands also take their server options from it. */
    interface Source {
        FleetTraffic of(String fleet);
    }

    record Unknown(String reason) implements FleetTraffic {}

    record Reported(FleetFlowView flow) implements FleetTraffic {
        long agents() {
            return flow.agentsReporting();
        }

        /** Per second; empty for a component without reports. */
        OptionalDouble items(String kind, String id, OtlpSignal signal) {
            return signal(kind, id, signal).stream()
                    .mapToDouble(each -> kind.equals("receiver") ? each.accepted() : each.sent())
                    .findFirst();
        }

        /** What an exporter sends of one signal. */
        Optional<Bytes> bytes(String exporter, OtlpSignal signal) {
            return signal("exporter", exporter, signal).flatMap(each -> Bytes.of(each.bytes()));
        }

        /** What an exporter sends of all signals. */
        Optional<Bytes> bytes(String exporter) {
            return component("exporter", exporter).flatMap(each -> Bytes.of(each.bytes()));
        }

        boolean hasBytes() {
            return flow.components().stream().anyMatch(each -> Bytes.of(each.bytes()).isPresent());
        }

        private Optional<FlowComponentView> component(String kind, String id) {
            return flow.components().stream()
                    .filter(each -> each.kind().equals(kind) && each.id().equals(id))
                    .findFirst();
        }

        private Optional<FlowComponentSignalView> signal(
                String kind, String id, OtlpSignal signal) {
            return component(kind, id).stream()
                    .flatMap(each -> each.signals().stream())
                    .filter(each -> each.signal().equals(signal.text()))
                    .findFirst();
        }
    }

    /**
     * @param unmeasuredAgents they have traffic there, which {@code perSecond} lacks
     */
    record Bytes(double perSecond, long unmeasuredAgents) {
        private static Optional<Bytes> of(FlowBytesView bytes) {
            return bytes.perSecondText().isEmpty()
                    ? Optional.empty()
                    : Optional.of(new Bytes(bytes.perSecond(), bytes.unmeasuredAgents()));
        }
    }
}
