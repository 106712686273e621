namespace Actors.Printing;

/// <summary>The settings of guest printing. The limits are sheets per calendar day in Public:TimeZone.</summary>
/// <param name="IsEnabled">Whether people who are not members may print.</param>
/// <param name="SheetsPerDevice">The limit for one guest, who is recognised by a key in their browser.</param>
/// <param name="SheetsPerAddress">The limit for all guests at one IP address, such as a library's Wi-Fi.</param>
/// <param name="SheetsInTotal">The limit for all guests together.</param>
public sealed record GuestSettings(
    bool IsEnabled,
    [property: Range(1, GuestSettings.MaxSheets)] int SheetsPerDevice,
    [property: Range(1, GuestSettings.MaxSheets)] int SheetsPerAddress,
    [property: Range(1, GuestSettings.MaxSheets)] int SheetsInTotal
)
{
    public const int MaxSheets = 100_000;

    public static GuestSettings Default { get; } =
        new(IsEnabled: false, SheetsPerDevice: 10, SheetsPerAddress: 200, SheetsInTotal: 500);
}
