package kvstore.admin.service;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import kvstore.admin.server.PlaintextGuard;
import kvstore.admin.server.ServeCommand;
import kvstore.cli.command.DefaultPort;
import kvstore.cli.command.StoreFlags;
import kvstore.cluster.members.BindAddress;
import kvstore.cluster.v1.Member;
import kvstore.net.Address;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The node options of {@code kv service new} and {@code kv service join}. */
final class ServiceFlags {
    private static final int REDIS_PORT_DISTANCE = 100;
    private static final int HTTP_PORT_DISTANCE = 300;

    private static final Pattern NAME = Pattern.compile("(?!leader$)[A-Za-z0-9][A-Za-z0-9._-]*");

    @Option(
            names = "--address",
            required = true,
            paramLabel = "HOST[:PORT]",
            description = "The advertised address, for clients and other nodes. The usual port is 7401.")
    String address = "";

    @Option(
            names = "--listen",
            paramLabel = "HOST",
            description = "The bind address, if it differs from the advertised one, as behind NAT.")
    @Nullable
    String listen;

    @Option(names = "--name", description = "The name of the node. Default: the next free one, such as n2.")
    @Nullable
    String name;

    @Option(names = "--zone", paramLabel = "NAME", description = "The node's failure domain, such as a data centre.")
    @Nullable
    String zone;

    @Option(
            names = "--redis-port",
            paramLabel = "PORT",
            description = "The port for Redis clients. Default: the node's port plus 100.")
    @Nullable
    Integer redisPort;

    @Option(
            names = "--http-port",
            paramLabel = "PORT",
            description = "The port for metrics and health checks. Default: the node's port plus 300.")
    @Nullable
    Integer httpPort;

    @Option(
            names = "--etcd-port",
            paramLabel = "PORT",
            description = "The port for etcd clients, once 'kv etcd enable' has been run. Default: none.")
    @Nullable
    Integer etcdPort;

    @Option(
            names = "--etcd-client-ca",
            paramLabel = "FILE",
            description = "On the etcd port, also accept client certificates of the CAs in this file. It is not copied,"
                    + " so the service must be able to read it, for example in /etc.")
    @Nullable
    Path etcdClientCa;

    @Option(names = "--no-certs", description = "Disable TLS for data that was protected, such as a restored node.")
    boolean noCerts;

    @Mixin
    PlaintextGuard plaintext = new PlaintextGuard();

    /** Builds the node's plan, applying the node's validations that can run without starting it. */
    NodePlan plan(StoreFlags flags) {
        Address clients = Address.parse(DefaultPort.addedTo(address));
        BindAddress.requireReachable(clients.toString());
        if (name != null && !NAME.matcher(name).matches()) {
            throw new IllegalArgumentException("--name must consist of letters, digits, dots and dashes,"
                    + " such as kv-2, and must not be 'leader': name=" + name);
        }
        Optional<Path> certificates = Optional.ofNullable(flags.certs).map(Path::of);
        List<String> options = new ArrayList<>(List.of("--address", clients.toString()));
        add(options, "--listen", listen);
        add(options, "--zone", zone);
        addPort(options, "--redis-port", redisPort == null ? clients.port() + REDIS_PORT_DISTANCE : redisPort);
        addPort(options, "--http-port", httpPort == null ? clients.port() + HTTP_PORT_DISTANCE : httpPort);
        if (etcdPort != null) {
            addPort(options, "--etcd-port", etcdPort);
        }
        if (etcdClientCa != null) {
            if (etcdPort == null || certificates.isEmpty()) {
                throw new IllegalArgumentException("--etcd-client-ca needs both --etcd-port and --certs; add them");
            }
            add(options, "--etcd-client-ca", etcdClientCa.toAbsolutePath().toString());
        }
        if (certificates.isEmpty()) {
            plaintext.requireLoopback(flags, clients.host());
            plaintext.requireLoopback(
                    flags,
                    listen == null ? clients.host() : BindAddress.parse(listen).host());
            options.addAll(plaintext.isDisabled(flags) ? List.of("--insecure") : List.of());
        }
        Member place = Member.newBuilder()
                .setAddress(clients.toString())
                .setLogAddress(new Address(clients.host(), clients.port() + BindAddress.LOG_PORT_DISTANCE).toString())
                .build();
        add(options, "--name", name);
        return new NodePlan(place, Optional.ofNullable(name), options, certificates, noCerts);
    }

    private static void addPort(List<String> options, String flag, int port) {
        ServeCommand.checkPort(flag, port);
        add(options, flag, Integer.toString(port));
    }

    private static void add(List<String> options, String flag, @Nullable String value) {
        if (value != null) {
            options.addAll(List.of(flag, value));
        }
    }
}
