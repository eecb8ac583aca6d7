package dev.myriarch.week;

import static dev.myriarch.myrctl.remote.ResponseFields.list;
import static dev.myriarch.myrctl.remote.ResponseFields.text;

import dev.myriarch.lib.base.Value;
import java.util.List;
import java.util.Optional;

/** What the API shows of all agents and fleets at one moment. */
record Views(Value agents, Value fleets) {
    static Views read(Leader leader) {
        return new Views(leader.get("/agents"), leader.get("/fleets"));
    }

    /** Empty for an agent that an operator has deleted. */
    Optional<Value> agent(Host host) {
        return list(agents, "items").stream()
                .filter(each -> text(each, "hostname").equals(host.name()))
                .findFirst();
    }

    Value status(FleetId fleet) {
        return list(fleets, "items").stream()
                .filter(each -> FleetId.of(text(each, "fleet.name")) == fleet)
                .findFirst()
                .orElseThrow()
                .at("status");
    }

    Value revisionStatus(FleetId fleet) {
        return status(fleet).at("revisionStatus");
    }

    NextStep next(FleetId fleet) {
        return NextStep.of(fleet, revisionStatus(fleet));
    }

    /** The commands of the fleet's reason, in their order. */
    List<Advice> advice(FleetId fleet) {
        return Advice.of(fleet, revisionStatus(fleet));
    }

    static boolean is(Value status, String flag) {
        return status.at(flag).equals(Value.of(true));
    }
}
