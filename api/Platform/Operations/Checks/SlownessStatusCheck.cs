namespace Actors.Api.Operations;

/// <summary>Reports slow requests, and whether they waited for the database.</summary>
internal sealed class SlownessStatusCheck() : StatusCheck(order: 160)
{
    private const int MinPercentOfCause = 50;

    public override bool KeepsNames => true;

    public override IEnumerable<Finding> Evaluate(StatusReport status)
    {
        foreach (var process in status.RunningProcesses)
        {
            if (process.Slowness is not { } slowness)
            {
                continue;
            }

            var (cause, remedy) = Explain(slowness);
            var seconds = Math.Max(1, (long)Math.Round(slowness.LongestSeconds));
            var operations = string.Join(", ", slowness.Operations);
            var finding = Findings.Create(
                StatusSubjects.Requests,
                FindingLevel.Warning,
                Translatable(
                    "{number} requests were slow, and took up to {seconds} s. {cause}",
                    slowness.Count,
                    seconds,
                    cause
                ),
                remedy,
                status.IsStandalone ? operations : $"{process.Name}: {operations}"
            );
            yield return finding with
            {
                Kind = $"{finding.Kind} {process.Name}",
                Since = slowness.Since,
                Until = slowness.Until,
            };
        }
    }

    private static (LocalizableText Cause, LocalizableText Remedy) Explain(Slowness slowness)
    {
        var percent = (int)Math.Round(100 * slowness.DatabaseSeconds / slowness.TotalSeconds);
        if (percent >= MinPercentOfCause)
        {
            return (
                Translatable("The database was the cause: they waited for it {percent}% of the time.", percent),
                Translatable("Look for a lock, a long query or a slow disk in the database at that time.")
            );
        }

        if (slowness.IsIncomplete)
        {
            return (
                Translatable("The cause is unknown, because a silo did not respond."),
                Translatable("Check the logs of the silos.")
            );
        }

        return (
            Translatable("The database was not the cause: they waited for it {percent}% of the time.", percent),
            Translatable("Check the server’s processor and memory, and the services that these requests call.")
        );
    }
}
