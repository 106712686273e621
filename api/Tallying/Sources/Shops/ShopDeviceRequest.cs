namespace Actors.Api.Tallying.Sources;

/// <summary>The one-time set-up code of a device in the shop.</summary>
/// <param name="SetUpCode">The text of the device's QR code, or only its token.</param>
/// <param name="Url">The shop's URL, if the code is only a token.</param>
public sealed record ShopDeviceRequest(
    [property: Required, StringLength(2_000)] string SetUpCode,
    [property: StringLength(2_000)] string? Url = null
)
{
    /// <summary>Leaves out the code.</summary>
    public override string ToString() => nameof(ShopDeviceRequest);

    /// <summary>Returns the text for <see cref="IShopGrain.ConnectAsync"/>. A URL in the code itself wins.</summary>
    internal string Combine() =>
        (SetUpCode.Contains('/', StringComparison.Ordinal) ? SetUpCode : $"{Url?.Trim()} {SetUpCode.Trim()}").Trim();
}
