using static Actors.Operations.FindingLevel;

namespace Actors.Api.Operations;

/// <summary>Checks that the processes respond, and that their clocks and versions agree.</summary>
internal sealed class ProcessStatusCheck() : StatusCheck(order: 400)
{
    private const int MaxClockSkewSeconds = 5;

    public override bool KeepsNames => true;

    public override IEnumerable<Finding> Evaluate(StatusReport status)
    {
        if (!status.GrainsAnswer)
        {
            yield return Findings.Create(
                StatusSubjects.Processes,
                Error,
                Translatable("The silo is not responding. Scans, print jobs and messages are on hold."),
                status.IsStandalone
                    ? Translatable("If this lasts more than a minute, check the server’s log and restart it.")
                    : Translatable(
                        "Start the silos, and check that this API process can reach their Cluster:Gateway port."
                    )
            );
        }

        // Check even the processes that seem to have stopped. A running process whose clock is behind also looks
        // stopped, because its heartbeats have old timestamps.
        var skewed = status.Processes.Where(process => Math.Abs(process.ClockAheadSeconds) > MaxClockSkewSeconds);
        foreach (var process in skewed)
        {
            var seconds = $"{Math.Abs(process.ClockAheadSeconds):0}";
            yield return Findings.Create(
                StatusSubjects.Processes,
                Warning,
                process.ClockAheadSeconds > 0
                    ? Translatable(
                        "The clock of {process} is {seconds} s ahead of the database’s.",
                        process.Name,
                        seconds
                    )
                    : Translatable(
                        "The clock of {process} is {seconds} s behind the database’s.",
                        process.Name,
                        seconds
                    ),
                Translatable("Synchronise both clocks with NTP.")
            );
        }

        foreach (var process in status.Processes.Except(status.RunningProcesses))
        {
            yield return Findings.Create(
                StatusSubjects.Processes,
                Warning,
                Translatable("The process {process} has stopped responding.", process.Name),
                Translatable("Check its log and restart it. If it is no longer needed, remove it from the list.")
            );
        }

        if (status.RunningProcesses.DistinctBy(process => process.Version).Skip(1).Any())
        {
            yield return Findings.Create(
                StatusSubjects.Processes,
                Warning,
                Translatable("The processes run different versions."),
                Translatable("Finish the upgrade.")
            );
        }
    }
}
