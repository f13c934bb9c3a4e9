package kvstore.admin.cluster;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import kvstore.cluster.health.Health;
import kvstore.cluster.node.NodeClient;
import kvstore.cluster.node.NodeName;
import kvstore.cluster.v1.GroupStatus;
import kvstore.cluster.v1.Member;
import kvstore.cluster.v1.NodeStatus;
import kvstore.io.internal.BackgroundThreads;
import kvstore.net.Address;
import kvstore.net.Login;

/** The nodes of a possibly remote cluster, discovered from one or more seed addresses. */
public final class ConnectedNodes implements ClusterNodes {
    /** Short timeout for the first attempt, since individual nodes may be down. */
    private static final Duration TIMEOUT = StatusTimeouts.FIRST_QUESTION;

    /** Timeout for the second attempt: if no node responded, they may all be busy. */
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);

    private static final Executor ASKING = BackgroundThreads.named("kvstore-ask");

    private final List<String> given;
    private final Login login;

    /** The seed addresses, followed by the discovered ones. */
    private final Set<String> known;

    private ConnectedNodes(List<String> given, Login login) {
        this.login = login;
        this.given = given;
        this.known = new LinkedHashSet<>(given);
    }

    /**
     * Creates an instance without connecting.
     *
     * @param addresses one or more node addresses, separated by commas
     * @throws IllegalArgumentException if an address is not of the form {@code host:port}
     */
    public static ConnectedNodes at(String addresses) {
        return at(addresses, Login.NONE);
    }

    /** Like {@link #at(String)}, for nodes that use TLS. */
    public static ConnectedNodes at(String addresses, Login login) {
        return new ConnectedNodes(
                Stream.of(addresses.split(",", -1))
                        .map(address -> Address.parse(address).toString())
                        .distinct()
                        .toList(),
                login);
    }

    /** Returns the addresses that the user gave, in normal form. */
    public List<String> given() {
        return given;
    }

    @Override
    public Login login() {
        return login;
    }

    @Override
    public ClusterState state() throws IOException {
        return completed(answersOfSeeds(), StatusTimeouts.ATTEMPTS, List.of());
    }

    /**
     * Like {@link #state}, for a display that polls: asks each address once, with a short timeout. Waiting longer for
     * one node would make the roles that the others reported stale.
     */
    public ClusterState poll() throws IOException {
        Map<String, NodeStatus> answers = answersOf(given, login, StatusTimeouts.POLL);
        return answers.isEmpty() ? state() : completed(answers, List.of(StatusTimeouts.POLL), given);
    }

    /** Adds the other members to the answers of the seeds, without asking at the {@code skipped} addresses. */
    private ClusterState completed(Map<String, NodeStatus> answers, List<Duration> attempts, List<String> skipped) {
        requireOneCluster(answers.values());
        NodeStatus seed = newest(answers.values());
        List<Member> members = List.of();
        for (Duration timeout : attempts) {
            members = membersOf(leaderOr(seed, answers.values()));
            List<Member> asked = members.stream()
                    .filter(member -> !skipped.contains(member.getAddress()))
                    .toList();
            addMissingAnswers(answers, asked, login, timeout);
        }
        return new ClusterState(members.stream()
                .map(member -> NodeState.remote(member, Optional.ofNullable(answers.get(member.getId()))))
                .toList());
    }

    /** Returns the statuses of the seeds that respond, of which there is at least one. */
    private Map<String, NodeStatus> answersOfSeeds() throws IOException {
        Map<String, NodeStatus> first = answersOf(given, login, TIMEOUT);
        if (!first.isEmpty()) {
            return first;
        }
        // In a partition, the diagnosis takes as long as the second attempt, so they run concurrently.
        CompletableFuture<IOException> diagnosis =
                CompletableFuture.supplyAsync(() -> NoResponseDiagnosis.at(given, login), ASKING);
        Map<String, NodeStatus> second = answersOf(given, login, StatusTimeouts.SECOND_QUESTION);
        if (second.isEmpty()) {
            throw diagnosis.join();
        }
        return second;
    }

    /**
     * Adds the members of a local cluster that have no local directory: they joined from elsewhere, or it was deleted.
     */
    static ClusterState withOthers(ClusterState here, Login login) {
        List<NodeStatus> answers = here.nodes().stream()
                .flatMap(node -> node.status().stream())
                .filter(NodeState::belongs)
                .toList();
        Set<String> known =
                here.nodes().stream().map(node -> node.self().getId()).collect(Collectors.toSet());
        List<Member> others = answers.isEmpty()
                ? List.of()
                : membersOf(leaderOr(newest(answers), answers)).stream()
                        .filter(member -> !known.contains(member.getId()))
                        .toList();
        if (others.isEmpty()) {
            return here;
        }
        Map<String, NodeStatus> found = new LinkedHashMap<>();
        for (Duration timeout : StatusTimeouts.ATTEMPTS) {
            addMissingAnswers(found, others, login, timeout);
        }
        return new ClusterState(Stream.concat(
                        here.nodes().stream(), others.stream().map(other -> {
                            Optional<NodeStatus> status = Optional.ofNullable(found.get(other.getId()));
                            return status.isEmpty() && NodeJoin.isOnlyHere(other)
                                    ? new NodeState(other, NodeState.Place.GONE, OptionalLong.empty(), status)
                                    : NodeState.remote(other, status);
                        }))
                .sorted(Comparator.comparing(NodeState::self, NodeNames.IN_ORDER))
                .toList());
    }

    /** Queries the members that have not responded yet, and adds their statuses. */
    private static void addMissingAnswers(
            Map<String, NodeStatus> answers, List<Member> members, Login login, Duration timeout) {
        List<String> missing = members.stream()
                .filter(member -> !answers.containsKey(member.getId()))
                .map(Member::getAddress)
                .toList();
        answers.putAll(answersOf(missing, login, timeout));
    }

    /** Returns the statuses by node id. Queries all addresses in parallel, because some may time out. */
    private static Map<String, NodeStatus> answersOf(List<String> addresses, Login login, Duration timeout) {
        return addresses.stream()
                .map(address -> CompletableFuture.supplyAsync(() -> statusOf(address, login, timeout), ASKING))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .flatMap(Optional::stream)
                .collect(Collectors.toMap(
                        NodeStatus::getNode, Function.identity(), (one, same) -> one, LinkedHashMap::new));
    }

    private static Optional<NodeStatus> statusOf(String address, Login login, Duration timeout) {
        try (NodeClient node = new NodeClient(address, login)) {
            return Optional.of(node.status(timeout));
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    private void requireOneCluster(Collection<NodeStatus> answers) {
        long clusters = answers.stream().map(NodeStatus::getCluster).distinct().count();
        if (clusters > 1) {
            throw new IllegalArgumentException("these addresses belong to " + clusters
                    + " clusters; specify only one cluster: " + String.join(",", given));
        }
    }

    /** Returns the status with the highest commit index. A node that was down may report stale membership. */
    private static NodeStatus newest(Collection<NodeStatus> answers) {
        return answers.stream()
                .max(Comparator.comparingLong(answer -> answer.getGroupsList().stream()
                        .mapToLong(GroupStatus::getCommitted)
                        .findFirst()
                        .orElse(0)))
                .orElseThrow();
    }

    /** Prefers the status of a node's leader, because a node with a {@link MembershipConflict} may omit members. */
    private static NodeStatus leaderOr(NodeStatus node, Collection<NodeStatus> answers) {
        String leader = node.getGroupsCount() == 0 ? "" : node.getGroups(0).getLeader();
        return answers.stream()
                .filter(answer -> answer.getNode().equals(leader))
                .findFirst()
                .orElse(node);
    }

    /** Returns the members, sorted by name. A node that has not joined yet knows only itself. */
    private static List<Member> membersOf(NodeStatus answer) {
        List<Member> members = answer.getGroupsList().stream()
                .findFirst()
                .map(GroupStatus::getMembersList)
                .orElse(List.of());
        return members.isEmpty()
                ? List.of(Member.newBuilder()
                        .setId(answer.getNode())
                        .setAddress(answer.getAddress())
                        .build())
                : members.stream().sorted(NodeNames.IN_ORDER).toList();
    }

    /**
     * Resolves user input to a node id. If no node or several nodes match, returns the name, which the cluster then
     * rejects.
     *
     * @param given a name, a number, an id or {@code leader}
     */
    public String idOf(String given) throws IOException {
        GroupStatus first = ask(node -> node.status(TIMEOUT).getGroups(0));
        if (given.equals("leader")) {
            if (first.getLeader().isEmpty()) {
                throw new IOException("the cluster has no leader; run 'kv cluster status' for details");
            }
            return first.getLeader();
        }
        for (String name : List.of(given, NodeNames.of(given))) {
            List<String> ids = first.getMembersList().stream()
                    .map(Member::getId)
                    .filter(id -> NodeName.of(id).equals(name))
                    .toList();
            if (!ids.isEmpty()) {
                return ids.size() == 1 ? ids.get(0) : name;
            }
        }
        return given;
    }

    @Override
    public <T> T ask(Question<T> question) throws IOException {
        try (NodeClient node = new NodeClient(any(), login)) {
            return question.ask(node);
        }
    }

    /** Like {@link #ask}, for a question that may be repeated: after a failure, it goes to each other known node. */
    <T> T askInTurn(Question<T> question) throws IOException {
        Set<String> addresses = new LinkedHashSet<>(List.of(any()));
        addresses.addAll(known);
        List<IOException> failures = new ArrayList<>();
        for (String address : addresses) {
            try (NodeClient node = new NodeClient(address, login)) {
                return question.ask(node);
            } catch (IOException e) {
                failures.add(e);
            }
        }
        throw failures.get(0);
    }

    /** Returns the address of the first member that responds. Prefers one that knows a leader, and whose disk works. */
    String any() throws IOException {
        for (Duration timeout : List.of(TIMEOUT, LONG_TIMEOUT)) {
            List<String> unhealthy = new ArrayList<>();
            for (String address : List.copyOf(known)) {
                Optional<NodeStatus> status = statusOf(address, login, timeout).filter(NodeState::belongs);
                if (status.isPresent()) {
                    GroupStatus first = status.get().getGroups(0);
                    first.getMembersList().forEach(member -> known.add(member.getAddress()));
                    if (!first.getLeader().isEmpty() && Health.of(status.get()).followsLeader()) {
                        return address;
                    }
                    unhealthy.add(address);
                }
            }
            if (!unhealthy.isEmpty()) {
                return unhealthy.get(0);
            }
        }
        throw NoResponseDiagnosis.at(given, login);
    }
}
