import java.util.*;
import peersim.core.*;
import peersim.edsim.*;

/**
 * The messages of ../chord-large.yaml: an ideal ring with recursive lookups and the three periodic
 * tasks. It has no timeouts, retries or statistics, and reuses a message for its response.
 * FullChord.java gives the answers that Peerscope gives. Times are in milliseconds.
 */
public class Chord implements EDProtocol {
  static final int BITS = 24, KEYS = 1 << BITS, LATENCY = 50, NO_FINGER = -1;

  enum Task {
    STABILIZE(20_000), FIX_FINGER(120_000), CHECK_PREDECESSOR(120_000), LOOKUP(10_000);
    final int period;
    Task(int period) { this.period = period; }
  }
  enum Kind { FIND, FOUND, GET_PREDECESSOR, PREDECESSOR, NOTIFY, PING, PONG }
  static final class Message { Kind kind; int from, key, finger, answer; }

  /** The sorted identifiers. A peer is known by its index here. */
  static int[] ids;
  static long messages, correct, wrong;

  int self, predecessor, nextFinger;
  final int[] fingers = new int[BITS];

  public Chord(String prefix) {}
  public Object clone() { return new Chord(null); }

  /** Clockwise, from 1 to KEYS. */
  static int distance(int from, int to) { return ((to - from - 1) & (KEYS - 1)) + 1; }
  static boolean isBetween(int id, int from, int to) { return distance(from, id) < distance(from, to); }
  static int ownerOf(int key) {
    int index = Arrays.binarySearch(ids, key);
    return (index < 0 ? -index - 1 : index) % ids.length;
  }
  int fingerStart(int finger) { return (ids[self] + (1 << finger)) & (KEYS - 1); }

  Message create() {
    Message message = new Message();
    message.from = self;
    return message;
  }
  static void send(int to, Kind kind, Message message) {
    messages++;
    message.kind = kind;
    EDSimulator.add(LATENCY, message, Network.get(to), 0);
  }

  void lookUp(int key, int finger) {
    Message message = create();
    message.key = key;
    message.finger = finger;
    route(message);
  }
  void route(Message message) {
    if (isBetween(ids[fingers[0]], ids[self], message.key)) {
      int finger = BITS - 1;
      while (!isBetween(ids[fingers[finger]], ids[self], message.key)) finger--;
      send(fingers[finger], Kind.FIND, message);
      return;
    }
    message.answer = fingers[0];
    if (message.from == self) finish(message);
    else send(message.from, Kind.FOUND, message);
  }
  void finish(Message message) {
    if (message.finger != NO_FINGER) fingers[message.finger] = message.answer;
    else if (message.answer == ownerOf(message.key)) correct++;
    else wrong++;
  }

  public void processEvent(Node node, int pid, Object event) {
    if (event instanceof Task) {
      run((Task) event);
      EDSimulator.add(((Task) event).period, event, node, pid);
    } else receive((Message) event);
  }
  void run(Task task) {
    switch (task) {
      case STABILIZE: send(fingers[0], Kind.GET_PREDECESSOR, create()); break;
      case CHECK_PREDECESSOR: send(predecessor, Kind.PING, create()); break;
      case LOOKUP: lookUp(CommonState.r.nextInt(KEYS), NO_FINGER); break;
      case FIX_FINGER:
        lookUp(fingerStart(nextFinger), nextFinger);
        nextFinger = (nextFinger + 1) % BITS;
    }
  }
  void receive(Message message) {
    switch (message.kind) {
      case FIND: route(message); break;
      case FOUND: finish(message); break;
      case GET_PREDECESSOR:
        message.answer = predecessor;
        send(message.from, Kind.PREDECESSOR, message);
        break;
      case PREDECESSOR:
        if (isBetween(ids[message.answer], ids[self], ids[fingers[0]])) fingers[0] = message.answer;
        send(fingers[0], Kind.NOTIFY, create());
        break;
      case NOTIFY:
        if (isBetween(ids[message.from], ids[predecessor], ids[self])) predecessor = message.from;
        break;
      case PING: send(message.from, Kind.PONG, message); break;
      case PONG: break;
    }
  }

  public static class Start implements Control {
    public Start(String prefix) {}
    public boolean execute() {
      int size = Network.size();
      ids = CommonState.r.ints(0, KEYS).distinct().limit(size).sorted().toArray();
      for (int i = 0; i < size; i++) {
        Chord peer = (Chord) Network.get(i).getProtocol(0);
        peer.self = i;
        peer.predecessor = (i + size - 1) % size;
        for (int finger = 0; finger < BITS; finger++) peer.fingers[finger] = ownerOf(peer.fingerStart(finger));
        for (Task task : Task.values()) EDSimulator.add(CommonState.r.nextInt(task.period), task, Network.get(i), 0);
      }
      return false;
    }
  }
  public static class Report implements Control {
    public Report(String prefix) {}
    public boolean execute() {
      System.out.println(messages + " messages, " + correct + " correct lookups, " + wrong + " wrong");
      return false;
    }
  }
}
