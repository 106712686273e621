namespace Actors.Api.Printing;

/// <summary>Registers guests' files, and recognises the device that sent one.</summary>
/// <remarks>
/// A guest's client makes up a random key and sends it in a header. It is not a cookie, because the print-api routes
/// allow any origin and must not rely on credentials that a browser sends by itself.
/// </remarks>
internal sealed class GuestFiles(GuestStore store, FileIntake intake, IGrainFactory grains, PublicOptions organisation)
{
    public const string KeyHeader = "X-Guest-Key";
    private const int MinKeyLength = 32;
    private const int MaxKeyLength = 128;

    /// <summary>Returns why a caller who is not a member may not send files, or null if the caller may.</summary>
    public async Task<Problem?> FindRefusalAsync(HttpContext http)
    {
        if (!(await store.ReadSettingsAsync(http.RequestAborted)).IsEnabled)
        {
            // A client of print-api sends no key, and expects print-api's error.
            return GetDevice(http) is null ? PrintProblems.NotAMember : PrintProblems.GuestPrintingOff;
        }

        return GetDevice(http) is null ? PrintProblems.GuestKeyMissing : null;
    }

    /// <summary>Reserves a PIN for the file of a guest whom <see cref="FindRefusalAsync"/> has accepted.</summary>
    /// <remarks>
    /// A PIN leaves a row in <see cref="FileExpiryStore"/> even if its file is deleted at once. To bound those rows,
    /// the limits are checked before a PIN is reserved, and every PIN gets a record that counts towards them.
    /// </remarks>
    public async Task<IntakeResult> RegisterAsync(HttpContext http, ReservePrintFile command)
    {
        var settings = await store.ReadSettingsAsync(http.RequestAborted);
        var device = GetDevice(http)!;
        var address = ClientNetworks.GetSiteKey(http.Connection.RemoteIpAddress);
        var requested = new GuestUsage(device, address, Amount: 1);
        var stored = await store.CountStoredFilesAsync(http.RequestAborted);
        var records = await store.CountRecordsAsync(http.RequestAborted);
        if (
            GuestLimits.HasTooManyFiles(settings, stored.Add(requested), device, address)
            || GuestLimits.HasTooManyRecords(settings, records.Add(requested), device, address)
        )
        {
            return IntakeResult.Rejected(PrintProblems.StorageQuotaExceeded);
        }

        // Continue even if the client disconnects, which would otherwise leave a PIN without a record.
        var reserved = await intake.ReservePinAsync(command with { IsGuest = true }, address, CancellationToken.None);
        if (reserved.File is not { } file)
        {
            return reserved;
        }

        // Count again after adding the file, because concurrent requests can all pass the first check.
        var record = new GuestFile(file.Id, file.Pin, device, address, GetEndOfDay(file.ExpiresAt));
        await store.AddFileAsync(record, CancellationToken.None);
        stored = await store.CountStoredFilesAsync(CancellationToken.None);
        if (GuestLimits.HasTooManyFiles(settings, stored, device, address))
        {
            await intake.DeleteFileAsync(file);
            return IntakeResult.Rejected(PrintProblems.StorageQuotaExceeded);
        }

        return reserved;
    }

    /// <summary>
    /// Returns whether a guest's file, whose content has just been received, is one too many. The check at registration
    /// is not enough, because a file stops counting if it stays empty. Receiving content makes it count again.
    /// </summary>
    public async Task<bool> IsOverFileLimitAsync(PrintFileInfo file, CancellationToken cancellationToken)
    {
        if (!file.IsGuest || await store.ListFilesAsync([file.Id], cancellationToken) is not [var record])
        {
            return false;
        }

        var settings = await store.ReadSettingsAsync(cancellationToken);
        var stored = await store.CountStoredFilesAsync(cancellationToken);
        return GuestLimits.HasTooManyFiles(settings, stored, record.Device, record.Address);
    }

    /// <summary>
    /// Returns whether the request's guest key sent all of these files. The answer reveals nothing about other PINs, so
    /// it needs no rate limit.
    /// </summary>
    public async Task<bool> AreAllOwnAsync(HttpContext http, IEnumerable<string> pins)
    {
        if (GetDevice(http) is not { } device)
        {
            return false;
        }

        foreach (var pin in pins)
        {
            if (!PinSyntax.IsWellFormed(pin) || !await IsOwnAsync(device, pin, http.RequestAborted))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns a hash of the request's guest key, or null if it has no valid key.</summary>
    private static string? GetDevice(HttpContext http)
    {
        var key = http.Request.Headers[KeyHeader].ToString();
        return key.Length is >= MinKeyLength and <= MaxKeyLength
            ? Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(key)))
            : null;
    }

    private async Task<bool> IsOwnAsync(string device, string pin, CancellationToken cancellationToken)
    {
        // Compare the file's ID too, because the PIN of a deleted file may now belong to another file.
        var ids = await store.ListFileIdsAsync(device, pin.ToUpperInvariant(), cancellationToken);
        return !ids.IsEmpty && await grains.GetPrintFileGrain(pin).GetAsync() is { } file && ids.Contains(file.Id);
    }

    private DateTimeOffset GetEndOfDay(DateTimeOffset instant) =>
        organisation.Zone.ToInstant(organisation.Zone.ToLocalTime(instant).Date.AddDays(1));
}
