using Actors.Api.Cli;

namespace Actors.Api.Meetings;

/// <summary>Checks the BigBlueButton servers from the command line.</summary>
internal sealed class CheckStatusCommand()
    : ServiceCommand("check-status", "Check the URL, secret and clock of each configured BigBlueButton server.")
{
    public override async Task<int> RunAsync(IServiceProvider services, bool lacksDatabase)
    {
        BbbServerSet servers;
        if (lacksDatabase)
        {
            var folder = services.GetRequiredService<DataOptions>().FullPath;
            await Console.Error.WriteLineAsync(
                $"There is no database in {folder}, so only the servers in the settings are checked."
            );
            servers = new BbbServerSet(services.GetRequiredService<MeetingOptions>(), []);
        }
        else
        {
            servers = await services.GetRequiredService<BbbServerProvider>().ReadAsync(CancellationToken.None);
        }

        var checker = services.GetRequiredService<BbbServerChecker>();
        return PrintBbbChecks(await checker.RunAsync(servers, CancellationToken.None));
    }

    private static int PrintBbbChecks(ImmutableArray<BbbServerCheckResult> results)
    {
        if (results.IsEmpty)
        {
            return Exit.WithMessage(
                Exit.Failure,
                "No BigBlueButton server is configured. Set Bbb:Servers:{name}:Url and Bbb:Servers:{name}:Secret."
            );
        }

        foreach (var result in results)
        {
            if (result.Problem is not null)
            {
                Console.WriteLine($"{result.Name}  BAD  {result.Url}\n  {result.Problem}\n  {result.Remedy}");
                continue;
            }

            var version = result.Version is null ? "" : $", BigBlueButton {result.Version}";
            var secret = result.Secret == "previous" ? ", still uses the previous secret" : "";
            var drained = result.Drained ? ", drained" : "";
            Console.WriteLine($"{result.Name}  good  {result.Url}");
            var load = result.NoteText is { } note
                ? $".\n  {note}"
                : $"; {result.Meetings} conferences, {result.Participants} people";
            Console.WriteLine($"  responds in {result.Milliseconds:0} ms{version}{secret}{drained}{load}");
        }

        return results.All(result => result.Problem is null) ? Exit.Success : Exit.Failure;
    }
}
