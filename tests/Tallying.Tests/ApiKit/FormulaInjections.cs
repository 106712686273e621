namespace Actors.ApiKit;

/// <summary>Values that a spreadsheet program would run as formulas if an export did not escape them.</summary>
internal static class FormulaInjections
{
    private static readonly string[] s_attacks =
    [
        "=1+1",
        " =1+1",
        "a;=1+1;",
        "a,=1+1,",
        "a\t=1+1\t",
        "a\n=1+1\n.",
        "a\r=1+1\r.",
        "a; =1+1;",
        "a\";=1+1;\"",
        "a\",=1+1,\"",
        "a;\"=1+1\";",
        "\u200B=1+1",
        "＝1+1",
        "a;＋1",
        "a,-1+1",
        "a;@SUM(1)",
    ];

    /// <summary>Checks in an attendee whose metadata has spreadsheet formulas in its keys and values.</summary>
    public static async Task CheckInAsync(TallyCampaign campaign)
    {
        var metadata = s_attacks.Index().ToDictionary(attack => $"h;=2+2;,=2+2,{attack.Index}", attack => attack.Item);
        var ticket = new { data = new { name = "Ada" }, metadata };
        var scan = TallyCampaign.CreateScan(await campaign.NewCertificateAsync(ticket));
        await campaign.SyncAsync(await campaign.NewReaderAsync(), new { events = new[] { scan } });
    }
}
