package kvstore.programs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Hosts on a virtual switch, in private network, mount and PID namespaces. No interface connects them to this machine's
 * networks, so a test's clients must run {@linkplain #command inside} too.
 *
 * <p>All processes and mounts inside end when this object is closed or this JVM exits, even by {@code kill -9}.
 */
public final class PrivateNetwork implements Closeable {
    /** The address of the bridge {@code switch}. It is also the name server of all hosts, if a test starts one. */
    public static final String SWITCH_ADDRESS = "10.0.0.254";

    /**
     * The private {@code /run} hides the sockets of this machine's resolvers. Segmentation offload is disabled, so that
     * packet filters see the packet sizes of a real link.
     */
    private static final String SETUP = """
            mount -t tmpfs none /run
            replace() {
                echo "$2" > /run/private-$1
                target=$(readlink -m /etc/$1)
                case $target in /run/*) mkdir -p "${target%/*}"; touch "$target" ;; esac
                mount --bind /run/private-$1 "$target"
            }
            replace resolv.conf "nameserver $0"
            replace hosts "127.0.0.1 localhost $(uname -n)"
            ip link set lo up
            ip link add switch type bridge
            ip address add $0/24 dev switch
            ip link set switch gso_max_segs 1 up
            for n in $(seq $1); do
                ip netns add host$n
                ip link add port$n type veth peer name eth0 netns host$n
                ip link set port$n master switch up
                ip -n host$n address add 10.0.0.$n/24 dev eth0
                ip -n host$n link set eth0 gso_max_segs 1 up
                ip -n host$n link set lo up
            done
            echo ready
            cat
            exit
            """;

    private final Process holder;

    /**
     * Creates hosts that are numbered from 1. Skips the calling test if this machine forbids namespaces.
     *
     * @throws IOException if this machine lacks {@code unshare} or {@code ip}
     */
    public PrivateNetwork(int hosts) throws IOException {
        Privileges.require(
                "a test in a private network",
                "sh",
                "-c",
                "unshare --net --pid --fork --mount-proc ip link add type bridge");
        List<String> command = new ArrayList<>(List.of("unshare", "--net", "--pid", "--kill-child", "--mount-proc"));
        command.addAll(List.of("sh", "-ec", SETUP, SWITCH_ADDRESS, Integer.toString(hosts)));
        holder = new ProcessBuilder(command).redirectErrorStream(true).start();
        BufferedReader output = holder.inputReader(UTF_8);
        String line = output.readLine();
        if (!"ready".equals(line)) {
            close();
            throw new IOException("network namespaces cannot be created: " + line);
        }
    }

    public static String addressOf(int host) {
        return "10.0.0." + host;
    }

    /** Wraps a command to run on the switch, in this JVM's working directory. */
    public List<String> command(List<String> program) {
        long init = holder.children().findFirst().orElseThrow().pid();
        List<String> command = new ArrayList<>(List.of("nsenter", "--target", Long.toString(init)));
        command.addAll(List.of(
                "--net", "--mount", "--pid", "env", "--chdir=" + Path.of("").toAbsolutePath()));
        command.addAll(program);
        return command;
    }

    /** Wraps a command to run on a host. The result must be started on the switch. */
    public static List<String> onHost(int host, List<String> program) {
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", "host" + host));
        command.addAll(program);
        return command;
    }

    /** Returns when the kernel has killed all processes inside. */
    @Override
    public void close() throws IOException {
        holder.getOutputStream().close();
        holder.onExit().join();
    }
}
