package dev.myriarch.myrctl.server;

import dev.myriarch.myrctl.cli.CliContext;
import dev.myriarch.myrctl.cli.CommandException;
import dev.myriarch.myrctl.pipeline.FleetTraffic;
import dev.myriarch.myrctl.remote.RemoteException;
import dev.myriarch.myrctl.remote.RestClient;
import dev.myriarch.platform.gen.view.FleetFlowView;
import java.util.Map;
import picocli.CommandLine.Mixin;

/** The rates of fleets from the user's server, for commands that also work without one. */
public final class ServerTraffic implements FleetTraffic.Source {
    private final CliContext cli;

    @Mixin private final ServerOptions server = new ServerOptions();

    public ServerTraffic(CliContext cli) {
        this.cli = cli;
    }

    /** To the same server, for the command's other requests. */
    public RestClient connect() {
        return server.connect(cli);
    }

    @Override
    public FleetTraffic of(String fleet) {
        try (RestClient client = connect()) {
            return new FleetTraffic.Reported(
                    client.get(FleetFlowView.GET_FLEET_FLOW, Map.of("name", fleet)));
        } catch (CommandException | RemoteException e) {
            return new FleetTraffic.Unknown(String.valueOf(e.getMessage()));
        }
    }
}
