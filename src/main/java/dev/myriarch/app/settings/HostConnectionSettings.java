package dev.myriarch.app.settings;

import dev.myriarch.app.serverconfig.HostConnectionConfig;
import dev.myriarch.delivery.hostconnection.ConnectionValues;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.http.tls.TlsFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The URL and CA bundle that an administrator can roll out to hosts.
 *
 * @param url http or https, without a final slash
 */
public record HostConnectionSettings(Optional<String> url, Optional<Path> caFile) {
    static HostConnectionSettings of(HostConnectionConfig config) {
        return new HostConnectionSettings(
                Optional.of(config.url()).filter(url -> !url.isEmpty()), config.caFile());
    }

    /** Reads the CA file, so a new bundle needs no restart of the server. */
    public ConnectionValues read(ServerSettings.Web web) {
        Optional<CaBundle> bundle = Optional.empty();
        Optional<String> problem = Optional.empty();
        try {
            bundle = caFile.map(CaBundle::readForHosts);
        } catch (TlsFileException unusable) {
            problem = Optional.of("hosts.connection.caFile: " + unusable.getMessage());
        }
        return new ConnectionValues(
                url.map(base -> endpoint(base, web)),
                endpoint(web.hosts().url().toString(), web),
                bundle,
                problem);
    }

    private static String endpoint(String base, ServerSettings.Web web) {
        return base.replaceFirst("^http", "ws") + web.opampPath();
    }
}
