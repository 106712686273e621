namespace Actors.Deploy.Tests.Documents;

/// <summary>An event with one ticket and one scanner, used through curl in a guide's session.</summary>
/// <param name="guide">A session whose TOKEN variable holds an admin token.</param>
/// <param name="url">The address of Actors.</param>
internal sealed class Door(Document guide, string url)
{
    private readonly Guid _reader = Guid.NewGuid();
    private readonly Guid _certificate = Guid.NewGuid();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public Task CreateAsync() =>
        guide.RunCommandsAsync(
            $$$"""
            {{{InstalledMachine.BuildRetryCommand($"curl -s {url}/readyz")}}}
            AUTH="Authorization: Bearer $TOKEN"
            curl -H "$AUTH" -X PUT {{{url}}}/api/campaigns/fair --json '{"name":"Fair"}'
            curl -H "$AUTH" {{{url}}}/qrcode/fair/save-reader/{{{_reader}}} --json '{"enable_tallying":true}'
            curl -H "$AUTH" {{{url}}}/qrcode/fair/save-certificate/{{{_certificate}}} --json '{"data":{"name":"Ada"}}'
            """,
            Cancellation
        );

    /// <summary>Scans the ticket, and returns the outcome as soon as Actors has decided it.</summary>
    public Task<string> ScanAsync()
    {
        var send =
            $"curl -s {url}/pointage/?uuid={_reader} --json $SCAN | jq -r '.data.outcomes[]?.outcome' "
            + "| grep -v unconfirmed";
        return guide.RunCommandsAsync(
            $$"""
            SCAN='{"events":[{"certificate":"{{_certificate}}","event":"{{Guid.NewGuid()}}",'
            SCAN+='"timestamp":'$EPOCHSECONDS'}]}'
            {{InstalledMachine.BuildRetryCommand(send)}}
            """,
            Cancellation
        );
    }
}
