using Actors.Bench.Auth;
using Actors.Bench.Cluster;
using Actors.Bench.Gossip;
using Actors.Bench.Meetings;
using Actors.Bench.Notifications;
using Actors.Bench.Permits;
using Actors.Bench.Printing;
using Actors.Bench.Rehearsal;
using Actors.Bench.SignUps;
using Actors.Bench.Storage;
using Actors.Bench.Tallying;
using Actors.Bench.Width;

// dotnet run -c Release --project bench -- <scenario> [arguments]
Scenario[] scenarios =
[
    new(
        "width",
        "every feature through each interface, at a usual size and at ten times that, in 512 MB; exits with 1 if a "
            + "step fails (arguments: names of workloads; usual, for only that size)",
        WidthBenchmark.RunAsync
    ),
    new(
        "tally-http",
        "scans per second and CPU time per scan over HTTP, for first and repeated scans (arguments: rounds; "
            + "postgres, for an API process and a silo on PostgreSQL)",
        TallyOverHttp.RunAsync
    ),
    new(
        "tally-history",
        "cost of an entry, an exit, a late scan, an undo and the first scan after a restart, for a new pass and for "
            + "a pass with 10,000 scans (argument: postgres)",
        TallyHistory.RunAsync
    ),
    new(
        "memory",
        "memory while 500,000 different tickets are created and scanned within a limit of 512 MB, and for 20 minutes "
            + "afterwards; exits with 1 if a request fails (arguments: --tickets N, --events N, --limit MB, --idle MINUTES)",
        TallyMemory.RunAsync
    ),
    new(
        "tally-push",
        "latency from a scan on one connection to its push on another, at 10 to 1,000 scans per second, "
            + "compared with a bare hub",
        PushLatency.RunAsync
    ),
    new("tally-catchup", "catch-up of a reader that missed 10,000 events; growth from 1,000 to 100,000 events", _ =>
        CatchUp.RunAsync()
    ),
    new(
        "console",
        "100 scans a second without and with 50 open consoles; memory per console; a table of 100,000 people "
            + "(arguments: rounds with consoles, consoles on the home page)",
        OpenConsoles.RunAsync
    ),
    new(
        "sessions",
        "CPU time of each read of an event, with and without past sessions, also for ACTORS_BASELINE (arguments: "
            + "number of past tickets, default 50000; words that select reads)",
        SessionHistory.RunAsync
    ),
    new(
        "upgrades",
        "time and memory of the first start on each release's data (arguments: tickets, formats)",
        Upgrades.RunAsync
    ),
    new(
        "deletion",
        "time to delete an event with 100,000 tickets while another event scans, and the latency of those scans "
            + "compared with rest; exits with 1 if a scan fails (argument: anonymise, to anonymise it first)",
        EventDeletion.RunAsync
    ),
    new(
        "answer-on-screen",
        "from the first camera frame with a code to the result on screen, also for ACTORS_BASELINE if it is set "
            + "(arguments: online or offline, by default both; the number of tickets, by default 45)",
        ScanResultLatency.RunAsync
    ),
    new(
        "scanner",
        "the scanner page with 100,000 tickets and a CPU throttled four times: opening, reopening offline, search, "
            + "scans during other work, 50 phones opening at once; exits with 1 if an answer is wrong "
            + "(argument: roll, to measure only the roll)",
        StadiumScanner.RunAsync
    ),
    new(
        "phones",
        "three linked phones in network namespaces: latency from a scan at one door to the result at another, "
            + "compared with syncing through the API; cost of an idle link; catch-up of 10,000 events (needs root)",
        _ => LinkedPhones.RunAsync()
    ),
    new(
        "chaos",
        "random faults under load: silos killed, frozen and partitioned, database restarts and failovers; exits with "
            + "1 if a scan was lost or an answer, count or conflict breaks the entry rules (arguments: --kills N, "
            + "--seed S, --redis; or --url U and --fault COMMAND for an existing cluster, see chaos --help)",
        ChaosCommand.RunAsync
    ),
    new(
        "rehearsal",
        "a two-day event on the Compose stack, with three browser engines and faults; exits with 1 if an answer differs "
            + "from the reports (needs root; argument: number of attendees, default 20000)",
        DressRehearsal.RunAsync
    ),
    new(
        "overload",
        "three silos beside 20 busy loops, and a fourth that joins meanwhile; exits with 1 if one is evicted "
            + "(arguments: minutes, default 10; settings)",
        Overload.RunAsync
    ),
    new(
        "faults",
        "each long fault once under load: freezes, partitions, outages, a rolling restart, ten processes "
            + "starting concurrently; exits with 1 if a check fails (arguments: fault names; default: all)",
        Faults.RunAsync
    ),
    new(
        "scale-out",
        "CPU time, SQL statements and rows per scan with 1, 2 and 4 silos and 20 campaigns, also with a CPU quota per "
            + "silo, and with 1 and 3 silos and one campaign (arguments: seconds per measurement; numbers of silos)",
        ScaleOut.RunAsync
    ),
    new(
        "idle",
        "SQL statements and CPU time per minute of two idle silos and an API process, and bytes written on SQLite "
            + "(arguments: seconds to wait, seconds to measure)",
        IdleCluster.RunAsync
    ),
    new(
        "gossip",
        "200 readers and 10,000 certificates on 2 silos: from an acknowledgement to the other pages, compared "
            + "with polling every 10 s",
        _ => GossipBench.RunAsync()
    ),
    new(
        "double-entry",
        "two offline pages in Chromium admit the same person: time from the second reconnection until both "
            + "show the double entry, compared with polling every 10 s",
        _ => DoubleEntry.RunAsync()
    ),
    new(
        "revocation",
        "time from revoking access at one API process to the disconnection at another; idle CPU for 1,000 "
            + "connected pages",
        _ => Revocation.RunAsync()
    ),
    new(
        "print-terminals",
        "latency from POST /qr to the terminal with 1, 100 and 1,000 terminals; memory per idle terminal; "
            + "reconnection of 500 after kill -9",
        _ => PrintTerminals.RunAsync()
    ),
    new(
        "print-cluster",
        "print latency on two silos and two API processes, with the job and the terminal on different "
            + "processes; failover of 500 terminals",
        _ => PrintCluster.RunAsync()
    ),
    new(
        "pdf-corpus",
        "how often upload validation agrees with Poppler's pdfinfo, and how many truncated copies it accepts "
            + "(argument: a folder of PDF files)",
        PdfCorpus.RunAsync
    ),
    new(
        "meeting-moves",
        "time from a BigBlueButton server failure until both participants have rejoined on another with their "
            + "existing links",
        _ => MeetingFailover.RunAsync()
    ),
    new(
        "push-faults",
        "a notification to 100,000 users with a kill of the API process and an outage of the push service; latency "
            + "of messages to one user meanwhile; exits with 1 if a push is lost (argument: number of users)",
        PushFaults.RunAsync
    ),
    new(
        "permit-delays",
        "delay of time-based alerts with 100,000 open dossiers, after the API process was killed (argument: "
            + "number of dossiers)",
        PermitDelays.RunAsync
    ),
    new(
        "cold-start",
        "time and CPU time from process start to the first response; memory when idle (argument: idle minutes, default 6)",
        ColdStart.RunAsync
    ),
    new("log", "scan log rows stored per second by in-process callers, on SQLite and on PostgreSQL", _ =>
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
    Console.WriteLine($"  {scenario.Name, -16} {scenario.Description}");
}

return args is [] ? 0 : 2;
