namespace Actors.Deploy.Tests.Documents;

/// <summary>An event with one ticket and one scanner, used through curl in a guide's session.</summary>
/// <param name="guide">A session whose TOKEN variable holds an admin token.</param>
/// <param name="url">The address of Actors.</param>
internal sealed class Door(Document guide, string url)
{
    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private Guid Reader { get; init; } = Guid.NewGuid();

    private Guid Certificate { get; init; } = Guid.NewGuid();

    /// <summary>Returns the same door, used from another session.</summary>
    public Door MoveTo(Document session) => new(session, url) { Reader = Reader, Certificate = Certificate };

    public Task CreateAsync() =>
        guide.RunCommandsAsync(
            $$$"""
            {{{InstalledMachine.BuildRetryCommand($"curl -s {url}/readyz")}}}
            AUTH="Authorization: Bearer $TOKEN"
            curl -H "$AUTH" -X PUT {{{url}}}/api/campaigns/fair --json '{"name":"Fair"}'
            curl -H "$AUTH" {{{url}}}/qrcode/fair/save-reader/{{{Reader}}} --json '{"enable_tallying":true}'
            curl -H "$AUTH" {{{url}}}/qrcode/fair/save-certificate/{{{Certificate}}} --json '{"data":{"name":"Ada"}}'
            """,
            Cancellation
        );

    /// <summary>Scans the ticket, and returns the outcome as soon as Actors has decided it.</summary>
    public Task<string> ScanAsync()
    {
        var send =
            $"curl -s {url}/pointage/?uuid={Reader} --json $SCAN | jq -r '.data.outcomes[]?.outcome' "
            + "| grep -v unconfirmed";
        return guide.RunCommandsAsync(
            $$"""
            SCAN='{"events":[{"certificate":"{{Certificate}}","event":"{{Guid.NewGuid()}}",'
            SCAN+='"timestamp":'$EPOCHSECONDS'}]}'
            {{InstalledMachine.BuildRetryCommand(send)}}
            """,
            Cancellation
        );
    }
}
