namespace Actors.Tallying.Tests.Rules;

public sealed class LogReceiptTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly CertificateSecret s_secret = new([.. new byte[32]]);
    private static readonly Guid s_reader = Guid.NewGuid();
    private static readonly Guid s_event = new("6f9619ff8b86d011b42d00c04fc964ff");
    private static readonly LogReceipt s_receipt = new(Guid.NewGuid(), s_noon.AddHours(-1), Guid.NewGuid(), s_noon);

    [Fact]
    public void Parse_WithAnEarlierTimeOrAnotherLink_IsRejected()
    {
        var text = s_receipt.Format(s_secret, s_reader);
        var backdated = text.Replace($"{s_noon.UtcTicks}", $"{s_noon.AddDays(-1).UtcTicks}", StringComparison.Ordinal);

        Assert.Equal(s_receipt, LogReceipt.Parse(text, s_secret, s_reader));
        Assert.Null(LogReceipt.Parse(backdated, s_secret, s_reader));
        Assert.Null(LogReceipt.Parse(text, s_secret, Guid.NewGuid()));
    }

    /// <summary>Phones hold such texts. The signatures were computed with Python's HMAC-SHA-256.</summary>
    [Fact]
    public void Parse_IssuedReceipt_ReadsItsEventAndDevice()
    {
        const string Text =
            "6f9619ff8b86d011b42d00c04fc964ff.639032112000000000.0b0c9a526f0e4d539c573a1f5d2e8b41."
            + "639032148000000000.ZKKw8AkaJL077khMTCyppg";

        var receipt = LogReceipt.Parse(Text, s_secret, new Guid("1b4e28ba2fa14d2e883fb9a761bde3fb"));

        Assert.Equal(
            new LogReceipt(s_event, s_noon, new Guid("0b0c9a526f0e4d539c573a1f5d2e8b41"), s_noon.AddHours(1)),
            receipt
        );
    }

    [Fact]
    public void Parse_EventOnlyReceipt_TakesItsEventForTheLastSync()
    {
        const string Statement = "6f9619ff8b86d011b42d00c04fc964ff.639032112000000000";

        var receipt = LogReceipt.Parse($"{Statement}.EgBzHIBh83KfP6eNRBohhg", s_secret, s_reader);

        Assert.Equal(new LogReceipt(s_event, s_noon, Device: null, s_noon), receipt);
        Assert.Null(LogReceipt.Parse($"{Statement}.forged", s_secret, s_reader));
    }

    [Theory]
    [InlineData(false, 0, false, true)]
    [InlineData(true, 0, false, false)]
    [InlineData(false, 3, false, false)]
    [InlineData(false, 0, true, false)]
    public void Renew_WithoutNewEvents_ChangesOnlyTheTimeOfAFinishedUpload(
        bool more,
        int unsent,
        bool isUnconfirmed,
        bool advances
    )
    {
        var request = new SyncRequest([], 0, Protocol2Dialect.Instance, ReaderNow: null, PageSize: 1, more, unsent);
        ImmutableArray<ScanResult> results = isUnconfirmed ? [new(Guid.NewGuid(), Summary: null, First: null)] : [];
        var now = s_noon.AddDays(1);

        var renewed = LogReceipt.Renew(s_receipt, request, new SyncOutcome(ReaderStatus.Usable, results), now);

        Assert.Equal(s_receipt with { SyncedAt = advances ? now : s_noon }, renewed);
    }
}
