namespace Actors.Api.Tallying.Doors;

/// <summary>The advice for a client that sends the text of a QR code where a UUID or a barcode is expected.</summary>
internal static class QrTextHint
{
    public const string Message =
        "The API does not verify QR text that starts with AC1:. Verify its signature in your reader with the keys "
        + "from /pointage/configuration, and send the UUID in its claim 7 (cti) as 'certificate' to /pointage/.";

    public static bool AppliesTo(string? text) =>
        text.AsSpan().TrimStart().StartsWith("AC1:", StringComparison.OrdinalIgnoreCase);
}
