namespace Actors.Tallying.Tests.Rules;

public sealed class LogReceiptTests
{
    private static readonly DateTimeOffset s_noon = new(2026, 1, 5, 12, 0, 0, TimeSpan.Zero);
    private static readonly CertificateSecret s_secret = new([.. new byte[32]]);
    private static readonly Guid s_reader = Guid.NewGuid();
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

    [Fact]
    public void Parse_ReceiptOfTheLastRelease_TakesItsEventForTheLastSync()
    {
        var statement = $"{s_receipt.EventId:N}.{s_noon.UtcTicks}";

        var receipt = LogReceipt.Parse($"{statement}.{s_secret.SignReceipt(statement)}", s_secret, s_reader);

        Assert.Equal(new LogReceipt(s_receipt.EventId, s_noon, Device: null, s_noon), receipt);
        Assert.Null(LogReceipt.Parse($"{statement}.forged", s_secret, s_reader));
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
        var request = new SyncRequest([], 0, UsesNumericCursor: false, ReaderNow: null, PageSize: 1, more, unsent);
        ImmutableArray<ScanResult> results = isUnconfirmed ? [new(Guid.NewGuid(), Summary: null, First: null)] : [];
        var now = s_noon.AddDays(1);

        var renewed = LogReceipt.Renew(s_receipt, request, new SyncOutcome(ReaderStatus.Usable, results), now);

        Assert.Equal(s_receipt with { SyncedAt = advances ? now : s_noon }, renewed);
    }
}
