package dev.myriarch.app;

import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * The first TLS connection of a process computes tables and loads hundreds of classes. This does it
 * on another core while the settings are read, with a greeting that is sent to nobody.
 */
final class TlsWarmUp {
    private TlsWarmUp() {}

    /**
     * Only where scripts/package-server asks for it: a server from source seldom has a database
     * with TLS. The rehearsal there, which runs {@code dev}, brings these classes into the cache
     * this way.
     */
    static void startFor(String[] args) {
        boolean serves = args.length > 0 && (args[0].equals("serve") || args[0].equals("dev"));
        if (serves && Boolean.getBoolean("myriarch.warmTls")) {
            Thread.ofPlatform().name("tls-warm-up").daemon().start(TlsWarmUp::greet);
        }
    }

    private static void greet() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            SSLEngine engine = context.createSSLEngine("database.invalid", 5432);
            engine.setUseClientMode(true);
            engine.wrap(
                    ByteBuffer.allocate(0),
                    ByteBuffer.allocate(engine.getSession().getPacketBufferSize()));
            // Reads the authorities of the system, which calls to the outside need later.
            SSLContext.getDefault();
        } catch (GeneralSecurityException | SSLException | RuntimeException e) {
            System.getLogger(TlsWarmUp.class.getName())
                    .log(Level.DEBUG, "TLS was not warmed up", e);
        }
    }
}
