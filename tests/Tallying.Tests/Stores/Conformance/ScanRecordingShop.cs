namespace Actors.Tallying.Tests.Stores;

/// <summary>A shop that only takes scans. Like pretix, it recognises a repeat only from the same device.</summary>
internal sealed class ScanRecordingShop : IShop
{
    public List<ShopScan> Scans { get; } = [];

    /// <summary>Decides whether a scan is stored. It may throw.</summary>
    public Func<OutgoingShopScan, bool> Accepts { get; set; } = _ => true;

    public bool LosesAnswers { get; set; }

    public bool AllowsAnnulment { get; set; } = true;

    public Task<bool> SendScanAsync(ShopLink link, OutgoingShopScan scan, CancellationToken cancellationToken)
    {
        var isAccepted = Accepts(scan);
        var id = GetId(link, scan.Id);
        if (isAccepted && !Scans.Exists(stored => stored.Id == id))
        {
            Scans.Add(new(id, scan.IsExit, scan.Time, link.Access.DeviceId));
        }

        return AnswerAsync(isAccepted);
    }

    public Task<bool> AnnulScanAsync(
        ShopLink link,
        Guid scanId,
        DateTimeOffset undoneAt,
        CancellationToken cancellationToken
    ) => AnswerAsync(AllowsAnnulment && Scans.RemoveAll(stored => stored.Id == GetId(link, scanId)) > 0);

    public Task<ShopAccess> ConnectAsync(string setUpCode, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task RevokeAsync(ShopAccess access, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<ShopEvent[]> ListEventsAsync(ShopAccess access, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    public Task<ShopList[]> ListCheckInListsAsync(
        ShopAccess access,
        string eventId,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    public Task<ShopProduct[]> ListProductsAsync(
        ShopAccess access,
        string eventId,
        CancellationToken cancellationToken
    ) => throw new NotSupportedException();

    public Task<ShopOrderPage> ReadOrdersAsync(ShopLink link, string? cursor, CancellationToken cancellationToken) =>
        throw new NotSupportedException();

    private static string GetId(ShopLink link, Guid scanId) => $"{link.Access.DeviceId} {scanId}";

    private Task<bool> AnswerAsync(bool result) =>
        LosesAnswers ? Task.FromException<bool>(new ShopException(ShopFailure.Unreachable)) : Task.FromResult(result);
}
