namespace Actors.Printing;

/// <summary>Applies the three limits for guests: per device, per address and in total.</summary>
/// <remarks>
/// A guest can get a new device key by clearing the browser, and a new address by changing network. The wider limits
/// bound what that gains.
/// </remarks>
public static class GuestLimits
{
    /// <summary>The number of stored files that is allowed however low the sheet limits are.</summary>
    private const int MinFiles = 20;

    /// <summary>How many files may be registered, then deleted or left empty, per file that may be stored.</summary>
    private const int RegistrationsPerFile = 10;

    /// <summary>The files that an address may store beyond the total, so that others cannot lock it out.</summary>
    private const int GuaranteedFiles = 10;

    /// <summary>The multiple of the total at which the guarantee ends too. It bounds the storage.</summary>
    private const int MaxTotalMultiple = 3;

    /// <summary>Checks whether all requested sheets fit within today's limits.</summary>
    /// <returns>Also the sheets that were left before the request, for the requesting guest who had fewest.</returns>
    public static (bool Fits, long Left) CheckSheets(
        GuestSettings settings,
        ImmutableArray<GuestUsage> used,
        ImmutableArray<GuestUsage> requested
    )
    {
        if (!settings.IsEnabled)
        {
            return (false, 0);
        }

        var usedAfterwards = used.AddRange(requested);
        var fits = requested.All(guest =>
            guest.Amount == 0 || CountLeft(settings, usedAfterwards, guest.Device, guest.Address) >= 0
        );
        var left = requested.Select(guest => CountLeft(settings, used, guest.Device, guest.Address));
        return (fits, Math.Max(0, left.DefaultIfEmpty().Min()));
    }

    /// <summary>
    /// Returns whether a new file, which <paramref name="stored"/> includes, is one too many. A file needs at least one
    /// sheet, so guests have no use for more files than sheets.
    /// </summary>
    public static bool HasTooManyFiles(
        GuestSettings settings,
        ImmutableArray<GuestUsage> stored,
        string device,
        string address
    ) => ExceedsFileLimits(settings, stored, device, address, factor: 1);

    /// <summary>
    /// Returns whether a new record, which <paramref name="records"/> includes, is one too many. A record outlives its
    /// file, so the limits on stored files do not bound the records.
    /// </summary>
    public static bool HasTooManyRecords(
        GuestSettings settings,
        ImmutableArray<GuestUsage> records,
        string device,
        string address
    ) => ExceedsFileLimits(settings, records, device, address, RegistrationsPerFile);

    private static bool ExceedsFileLimits(
        GuestSettings settings,
        ImmutableArray<GuestUsage> files,
        string device,
        string address,
        int factor
    )
    {
        var atAddress = files.Where(row => row.Address == address).Sum(row => row.Amount);
        var totalMultiple = atAddress <= factor * GuaranteedFiles ? MaxTotalMultiple : 1;
        var limits = settings with
        {
            SheetsPerDevice = factor * Math.Max(MinFiles, settings.SheetsPerDevice),
            SheetsPerAddress = factor * Math.Max(MinFiles, settings.SheetsPerAddress),
            SheetsInTotal = totalMultiple * factor * Math.Max(MinFiles, settings.SheetsInTotal),
        };
        return CountLeft(limits, files, device, address) < 0;
    }

    private static long CountLeft(
        GuestSettings limits,
        ImmutableArray<GuestUsage> used,
        string? device,
        string? address
    )
    {
        var forDevice = limits.SheetsPerDevice - used.Where(row => row.Device == device).Sum(row => row.Amount);
        var forAddress = limits.SheetsPerAddress - used.Where(row => row.Address == address).Sum(row => row.Amount);
        var inTotal = limits.SheetsInTotal - used.Sum(row => row.Amount);
        return Math.Min(forDevice, Math.Min(forAddress, inTotal));
    }
}
