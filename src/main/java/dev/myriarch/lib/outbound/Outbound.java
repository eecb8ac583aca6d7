package dev.myriarch.lib.outbound;

import dev.myriarch.lib.http.net.Cidr;
import dev.myriarch.lib.http.net.Deadline;
import dev.myriarch.lib.http.tls.CaBundle;
import dev.myriarch.lib.http.tls.DefaultCas;
import dev.myriarch.lib.outbound.OutboundException.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;

/**
 * Makes everything that the server calls others with. A host is resolved once for each connection,
 * its addresses are checked, and the connection goes to one of these very addresses: a name that
 * changes its address between check and connection reaches nothing. Thread-safe.
 */
public final class Outbound {
    private static final int HIGHEST_PORT = 65_535;

    private final Settings settings;
    private final AddressPolicy policy;
    private final Resolver resolver;
    private final NoProxy noProxy;
    private final Supplier<CaBundle> defaultCas;

    /**
     * @param allowed networks that may be called besides public addresses
     * @param caFile authorities besides those of the system
     * @param proxy http address, for hosts outside of {@code allowed}. It resolves them itself, and
     *     has to refuse what is internal to it
     */
    public record Settings(List<Cidr> allowed, Optional<Path> caFile, Optional<URI> proxy) {
        public Settings {
            allowed = List.copyOf(allowed);
        }
    }

    public Outbound(Settings settings) {
        this(settings, Resolver.SYSTEM);
    }

    Outbound(Settings settings, Resolver resolver) {
        this(
                settings,
                resolver,
                new AddressPolicy(settings.allowed()),
                NoProxy.NONE,
                DefaultCas::withSystem);
    }

    private Outbound(
            Settings settings,
            Resolver resolver,
            AddressPolicy policy,
            NoProxy noProxy,
            Supplier<CaBundle> defaultCas) {
        this.defaultCas = defaultCas;
        this.noProxy = noProxy;
        this.settings = settings;
        this.policy = policy;
        this.resolver = resolver;
    }

    /**
     * For a program that only its own host tells what to call: any address, and all of them through
     * the proxy.
     */
    public static Outbound ofHost(Optional<Path> caFile, Optional<URI> proxy) {
        return ofHost(caFile, proxy, NoProxy.NONE);
    }

    /** The same with hosts that are called directly. */
    public static Outbound ofHost(Optional<Path> caFile, Optional<URI> proxy, NoProxy noProxy) {
        return new Outbound(
                new Settings(List.of(), caFile, proxy),
                Resolver.SYSTEM,
                AddressPolicy.anywhere(),
                noProxy,
                DefaultCas::ofJava);
    }

    CaBundle defaultCas() {
        return defaultCas.get();
    }

    /** Calls over HTTP as the settings say. */
    public HttpCaller http() {
        return http(HttpOptions.DEFAULT);
    }

    /**
     * @throws dev.myriarch.lib.http.tls.TlsFileException when a file of the options cannot be used
     */
    public HttpCaller http(HttpOptions options) {
        return new HttpCaller(this, settings, options);
    }

    /** Trusts only what {@code tls} trusts, and follows no redirect. */
    public HttpCaller http(SSLContext tls) {
        return new HttpCaller(this, settings, tls);
    }

    /**
     * Where a host is that may be called, for libraries that connect themselves. They must be given
     * this address and not the name.
     */
    public InetAddress address(String host, Duration limit) throws OutboundException {
        return allowed(host, lookUp(host, new Deadline(limit))).getFirst();
    }

    /**
     * A connection to a host, or to the proxy that leads to it.
     *
     * @param viaProxy whether the proxy has to be told where to
     */
    record Route(Socket socket, boolean viaProxy) {}

    Route route(String host, int port, Optional<URI> configured, Deadline deadline)
            throws OutboundException {
        Optional<URI> proxy = configured.filter(_ -> !noProxy.matches(host, port));
        List<InetAddress> found;
        try {
            found = lookUp(host, deadline);
        } catch (OutboundException unknown) {
            if (proxy.isEmpty() || unknown.kind() != Kind.UNREACHABLE) {
                throw unknown;
            }
            return new Route(connectToProxy(proxy.get(), deadline), true);
        }
        List<InetAddress> allowed = allowed(host, found);
        boolean direct = proxy.isEmpty() || allowed.stream().anyMatch(policy::isNamed);
        return direct
                ? new Route(connect(host, port, allowed, deadline), false)
                : new Route(connectToProxy(proxy.get(), deadline), true);
    }

    /** The operator named the proxy, so its address needs no permission of its own. */
    private Socket connectToProxy(URI proxy, Deadline deadline) throws OutboundException {
        int port = proxy.getPort() < 0 ? 80 : proxy.getPort();
        return connect(proxy.getHost(), port, lookUp(proxy.getHost(), deadline), deadline);
    }

    private List<InetAddress> lookUp(String host, Deadline deadline) throws OutboundException {
        FutureTask<List<InetAddress>> task =
                new FutureTask<>(() -> resolver.resolve(TimedConnection.bare(host)));
        Thread.ofVirtual().name("outbound-lookup").start(task);
        try {
            return task.get(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new OutboundException(Kind.BROKEN, "the call was interrupted", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof UnknownHostException
                    ? new OutboundException(Kind.UNREACHABLE, "unknown host " + host, e)
                    : new OutboundException(Kind.UNREACHABLE, "cannot resolve host " + host, e);
        } catch (TimeoutException | IOException late) {
            throw new OutboundException(Kind.TIMEOUT, "DNS lookup of " + host + " timed out", late);
        }
    }

    private List<InetAddress> allowed(String host, List<InetAddress> found)
            throws OutboundException {
        List<InetAddress> allowed =
                found.stream().filter(address -> policy.refusal(address).isEmpty()).toList();
        if (allowed.isEmpty()) {
            InetAddress first = found.getFirst();
            throw new OutboundException(
                    Kind.REFUSED,
                    ("%s is blocked: its address %s is not public (%s). To allow it, add its network to"
                                    + " outbound.allowedCidrs")
                            .formatted(
                                    host,
                                    first.getHostAddress(),
                                    policy.refusal(first).orElse("")));
        }
        return allowed;
    }

    /** The first address that takes the connection; each gets its share of the time. */
    private static Socket connect(
            String host, int port, List<InetAddress> addresses, Deadline deadline)
            throws OutboundException {
        if (port > HIGHEST_PORT) {
            throw new OutboundException(
                    Kind.REFUSED,
                    "%s: port %d is out of range; the maximum is 65535".formatted(host, port));
        }
        IOException failure = new IOException("the host has no address");
        for (int i = 0; i < addresses.size(); i++) {
            // No proxy by accident either: system properties could name one.
            Socket socket = new Socket(Proxy.NO_PROXY);
            try {
                long millis = deadline.left().toMillis() / (addresses.size() - i);
                socket.connect(
                        new InetSocketAddress(addresses.get(i), port),
                        Math.clamp(millis, 1, Integer.MAX_VALUE));
                socket.setTcpNoDelay(true);
                return socket;
            } catch (IOException next) {
                failure = next;
                close(socket);
            }
        }
        throw new OutboundException(
                Kind.UNREACHABLE,
                "%s is not accepting connections on port %d".formatted(host, port),
                failure);
    }

    private static void close(Socket socket) {
        try {
            socket.close();
        } catch (IOException e) {
            // It was never connected.
        }
    }
}
