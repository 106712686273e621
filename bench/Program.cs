using Actors.Bench.Auth;
using Actors.Bench.Cluster;
using Actors.Bench.Gossip;
using Actors.Bench.Meetings;
using Actors.Bench.Notifications;
using Actors.Bench.Permits;
using Actors.Bench.Printing;
using Actors.Bench.Storage;
using Actors.Bench.Tallying;

// dotnet run -c Release --project bench -- <scenario> [arguments]
Scenario[] scenarios =
[
    new(
        "tally-http",
        "durable tally events acknowledged per second over HTTP, 50 readers, batches of 1 and of 100, in one campaign and in 20 (arguments: rounds; postgres, for a server and a silo on PostgreSQL)",
        TallyOverHttp.RunAsync
    ),
    new("tally-growth", "what an event costs when the log holds 1,000, 10,000 and 100,000", _ =>
        TallyGrowth.RunAsync()
    ),
    new(
        "tally-push",
        "from a scan on one connection to the push on another's, at 10 to 1,000 scans per second, beside a bare hub",
        PushLatency.RunAsync
    ),
    new("tally-catchup", "catch-up of a reader that missed 10,000 events; growth from 1,000 to 100,000 events", _ =>
        CatchUp.RunAsync()
    ),
    new(
        "console",
        "100 scans a second without and with 50 open consoles; memory per console; a table of 100,000 people (argument: rounds with consoles)",
        OpenConsoles.RunAsync
    ),
    new(
        "answer-on-screen",
        "from the first camera frame with a code to the answer on the screen (arguments: online or offline; both without)",
        AnswerOnScreen.RunAsync
    ),
    new(
        "phones",
        "three phones in network namespaces without a server: from a scan at one door to the answer at another, beside the way over the server; a link at rest; 10,000 events made up (needs root)",
        _ => LinkedPhones.RunAsync()
    ),
    new(
        "chaos",
        "the programs while silos are killed, frozen and cut off and the database restarted; ends with 1 when anything was lost or first twice (arguments: --kills N, --seed S)",
        Chaos.RunAsync
    ),
    new(
        "faults",
        "each long fault once under load: freezes, partitions, outages, a rolling restart, ten processes that start at once; ends with 1 when a check fails (arguments: names of faults; all without)",
        Faults.RunAsync
    ),
    new(
        "gossip",
        "200 readers and 10,000 certificates on 2 silos: from an acknowledgement to the other pages, beside asking every 10 s",
        _ => GossipBench.RunAsync()
    ),
    new(
        "gossip-wire",
        "bytes between two silos per event, counted by relays; processor time of 1,000 connected pages at which nothing happens",
        _ => GossipWire.RunAsync()
    ),
    new(
        "double-entry",
        "two pages in Chromium that both let the same person in without a network: from the return of the second until both show it, beside asking every 10 s",
        _ => DoubleEntry.RunAsync()
    ),
    new(
        "revocation",
        "from throwing somebody out at one server to the end of his connection at another; what 1,000 connected pages cost there",
        _ => Revocation.RunAsync()
    ),
    new("print-uploads", "pins, and pins with a file of 189 KB, per second over HTTP", _ => PrintUploads.RunAsync()),
    new(
        "print-terminals",
        "from POST /qr to the frame at 1, 100 and 1,000 terminals; memory of idle ones; 500 served again after kill -9",
        _ => PrintTerminals.RunAsync()
    ),
    new(
        "print-cluster",
        "the same on two silos and two servers, asked at the server that does not have the terminal; 500 served again after a server dies",
        _ => PrintCluster.RunAsync()
    ),
    new(
        "pdf-corpus",
        "how often the check of uploads agrees with Poppler's pdfinfo, and how many cut copies it takes (argument: a folder of PDF files)",
        PdfCorpus.RunAsync
    ),
    new(
        "meetings",
        "is-running for 1,000 meetings and the calls made to BigBlueButton meanwhile; creating and joining beside BigBlueButton's own time",
        _ => MeetingCalls.RunAsync()
    ),
    new(
        "meeting-moves",
        "from the death of a BigBlueButton server with two people in a meeting until their old links have led both into another",
        _ => MeetingMoves.RunAsync()
    ),
    new(
        "push-crypto",
        "messages of 200 bytes encrypted and signed per second on one thread, beside npm's web-push",
        _ => PushCrypto.RunAsync()
    ),
    new(
        "push-deliveries",
        "a message to 100,000 users: until its 202, until the push service has it all, and the same after a minute without that service (arguments: users; kill, for a server that is killed meanwhile)",
        PushDeliveries.RunAsync
    ),
    new(
        "permits",
        "100,000 dossiers over HTTP: imported, all looked at for alerts, a month reported; checks of permits a second (argument: how many)",
        PermitOffice.RunAsync
    ),
    new(
        "permit-delays",
        "how late an alert comes when its delay is over, with 100,000 open dossiers and a server killed meanwhile (argument: how many)",
        PermitDelays.RunAsync
    ),
    new(
        "permit-sheets",
        "time and memory for the workbooks of 100,000 dossiers, alerts and a monthly report, beside npm's exceljs",
        PermitSheets.RunAsync
    ),
    new("cold-start", "from starting the built program to its first answer; memory when idle", _ =>
        ColdStart.RunAsync()
    ),
    new("log", "rows of the log of scans stored per second by callers in one process, on SQLite and on PostgreSQL", _ =>
        LogAppends.RunAsync()
    ),
];

if (args is [var name, .. var rest] && scenarios.FirstOrDefault(scenario => scenario.Name == name) is { } chosen)
{
    Console.WriteLine(Machine.Describe());
    await chosen.RunAsync(rest);
    return Environment.ExitCode;
}

Console.WriteLine("Usage: dotnet run -c Release --project bench -- <scenario>");
foreach (var scenario in scenarios)
{
    Console.WriteLine($"  {scenario.Name, -16} {scenario.What}");
}

return args is [] ? 0 : 2;
