using Actors.Operations;
using static Actors.Operations.FindingLevel;

namespace Actors.Meetings;

/// <inheritdoc cref="IBbbProbeGrain"/>
internal sealed class BbbProbeGrain(BbbServerProvider bbbServers, BbbServerChecker bbb) : Grain, IBbbProbeGrain
{
    public async Task<ImmutableArray<Finding>> TestBbbAsync()
    {
        var none = Findings.Create(
            ProcessInfo.CurrentName,
            Warning,
            Translatable("No BigBlueButton server is set up."),
            Translatable("Add one on the Meetings page.")
        );
        var servers = await bbbServers.ReadAsync(CancellationToken.None);
        var checks = await bbb.RunAsync(servers, CancellationToken.None);
        return [.. checks.Select(DescribeBbbCheck).DefaultIfEmpty(none)];
    }

    private static Finding DescribeBbbCheck(BbbServerCheckResult server) =>
        server.Good
            ? Findings.Create(
                ProcessInfo.CurrentName,
                Ok,
                Translatable("{server} is reachable and accepts the secret.", server.Name),
                server.NoteText,
                detail: $"BigBlueButton {server.Version}, {server.Milliseconds:0} ms"
            )
            : Findings.Create(
                ProcessInfo.CurrentName,
                Error,
                Translatable("The test of {server} failed. {problem}", server.Name, server.ProblemText),
                server.RemedyText
            );
}
