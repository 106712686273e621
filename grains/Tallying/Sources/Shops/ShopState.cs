namespace Actors.Tallying.Sources;

/// <summary>The stored state of a <see cref="ShopGrain"/>. It is encrypted, because it contains the token.</summary>
[GenerateSerializer, Alias("actors.tallying.shop-state")]
internal sealed record ShopState
{
    public const string Name = "shop";

    private const int MaxDevices = 100;

    [Id(0)]
    public ShopAccess? Access { get; init; }

    /// <summary>The hash of the used set-up code, by which a retry is recognised.</summary>
    [Id(1)]
    public string? CodeHash { get; init; }

    /// <summary>All devices so far, without their tokens. Their scans must not come back as the shop's own.</summary>
    [Id(2)]
    public ShopAccess[] Devices { get; init; } = [];

    [Id(3)]
    public ShopSubscription? Subscription { get; init; }

    /// <summary>The former subscription whose tickets are being removed.</summary>
    [Id(4)]
    public ShopSubscription? Removal { get; init; }

    public ShopState WithDevice(ShopAccess access, string codeHash) =>
        this with
        {
            Access = access,
            CodeHash = codeHash,
            Devices = [.. Devices.TakeLast(MaxDevices - 1), access with { Token = "" }],
        };

    /// <exception cref="ShopException">There is no device.</exception>
    public ShopAccess GetAccess() => Access ?? throw new ShopException(ShopFailure.NotConnected);

    public bool HasAccountOf(ShopAccess other) => Access?.Address == other.Address && Access.Account == other.Account;

    public ShopLink GetLink(string campaign, ShopChoice choice) =>
        new(
            campaign,
            GetAccess(),
            choice.EventId,
            choice.ListId,
            [.. Devices.Where(HasAccountOf).Select(device => device.DeviceId)]
        );

    public ShopStage GetStage() =>
        this switch
        {
            { Removal: not null } => ShopStage.Removing,
            { Access: null } => ShopStage.Disconnected,
            { Subscription: null } => ShopStage.Choosing,
            { Subscription.IsPaused: true } => ShopStage.Paused,
            { Subscription.Load: not null } => ShopStage.Loading,
            _ => ShopStage.Live,
        };
}
