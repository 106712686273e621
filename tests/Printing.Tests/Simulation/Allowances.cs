using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>
/// The module's promise in figures: an account has used what came out, less refunds and releases, and may use the rest
/// of the limits that staff see.
/// </summary>
internal sealed class Allowances(ShopWorld world)
{
    private Ledger Ledger => world.Ledger;

    public static DateOnly GetDay(DateTimeOffset time) =>
        DateOnly.FromDateTime(TimeZoneInfo.ConvertTime(time, World.Zone).DateTime);

    public bool IsThisMonth(DateTimeOffset time) => GetDay(time).Month == world.Today.Month;

    /// <summary>Returns whether sheets are set aside for a file.</summary>
    public bool IsHeld(Upload upload) => Ledger.Prints.Exists(print => print.Upload == upload.Name && print.Held > 0);

    /// <summary>Counts the sheets that are set aside for an account, and that no release covers.</summary>
    public int CountHeld(Func<Upload, bool> isCounted, params IEnumerable<Print> further) =>
        Ledger
            .Uploads.Where(isCounted)
            .Sum(upload =>
            {
                var prints = Ledger.Prints.Concat(further).Where(print => print.Upload == upload.Name);
                return Math.Max(0, prints.Sum(print => print.Held) - Ledger.CountUnusedRelease(upload.Name));
            });

    /// <summary>Counts what guests have used today. A guest's refund counts for the day of the print.</summary>
    public int CountUsedByGuests(Func<Upload, bool> isCounted) =>
        Ledger
            .Charged.Where(print => isCounted(Ledger.Get(print.Upload)) && !print.IsRefunded && IsToday(print.CountsAt))
            .Sum(print => print.Told - print.Released);

    /// <summary>Counts what staff gave a member in a period. A refund also covers the sheets reported after it.</summary>
    public int CountGranted(string account, Func<DateTimeOffset, bool> isInPeriod)
    {
        var credits = Ledger.Credits.Where(credit => credit.Account == account && isInPeriod(credit.At));
        var refunds = Ledger.Charged.Where(print =>
            print.Account == account && print.RefundedAt is { } at && isInPeriod(at)
        );
        return credits.Sum(credit => credit.Sheets) + refunds.Sum(print => print.Told - print.Released);
    }

    /// <summary>Returns what an account has left after some further prints, or null if it has no limit.</summary>
    public int? GetLeft(string account, params IEnumerable<Print> further)
    {
        if (world.Members.Find(member => member.Text("id") == account) is { } listed)
        {
            if (world.HasEnded(listed))
            {
                return 0;
            }

            var monthly = (int?)listed["monthlySheets"] - CountUsed(account, IsThisMonth);
            var daily = (int?)listed["dailySheets"] - CountUsed(account, IsToday);
            return new[] { monthly, daily }.Min() - CountHeld(IsOwn, further);
        }

        var settings = world.Guests["settings"]!;
        var onDevice =
            settings.Number("sheetsPerDevice") - CountUsedByGuests(IsOnDevice) - CountHeld(IsOnDevice, further);
        var usedByAll = CountUsedByGuests(IsGuest) + CountHeld(IsGuest, further);
        return Math.Min(onDevice, settings.Number("sheetsInTotal") - usedByAll);

        bool IsOwn(Upload upload) => upload.Account == account;

        // For privacy, a guest's device is forgotten after the day on which the file expires (GuestFile.Until).
        bool IsOnDevice(Upload upload) => IsOwn(upload) && GetDay(upload.ExpiresAt) >= world.Today;

        static bool IsGuest(Upload upload) => upload.IsGuest;
    }

    /// <summary>Counts the sheets of some new prints that neither a sender's limit nor a release covers.</summary>
    public int CountExcess(string account, params IEnumerable<Print> prints)
    {
        var uncovered = CountHeld(IsOwn, prints) - CountHeld(IsOwn);
        return Math.Clamp(-GetLeft(account, prints) ?? 0, 0, uncovered);

        bool IsOwn(Upload upload) => upload.Account == account;
    }

    private bool IsToday(DateTimeOffset time) => GetDay(time) == world.Today;

    private int CountUsed(string account, Func<DateTimeOffset, bool> isInPeriod)
    {
        var prints = Ledger.Charged.Where(print => print.Account == account && isInPeriod(print.CountsAt));
        return prints.Sum(print => print.Told - print.Released) - CountGranted(account, isInPeriod);
    }
}
