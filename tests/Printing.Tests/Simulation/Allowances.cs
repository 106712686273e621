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

    /// <summary>Returns the orders that have sheets set aside. Those are given back after a file's lifetime.</summary>
    public IEnumerable<Order> GetHolds(Upload upload) =>
        Ledger.Orders.Where(order =>
            order.Upload == upload.Name && order.IsOpen && order.At + ShopWorld.GetLifetime(upload) > world.Now
        );

    /// <summary>Counts the sheets that are set aside for an account, and that no release covers.</summary>
    public int CountHeld(Func<Upload, bool> isCounted, params IEnumerable<Order> further) =>
        Ledger
            .Uploads.Where(isCounted)
            .Sum(upload =>
            {
                var orders = GetHolds(upload).Concat(further.Where(order => order.Upload == upload.Name));
                return Math.Max(0, orders.Sum(order => order.Sheets) - Ledger.CountUnusedRelease(upload.Name));
            });

    /// <summary>Counts what guests have used today. A guest's refund counts for the day of the print.</summary>
    public int CountUsedByGuests(Func<Upload, bool> isCounted) =>
        Ledger
            .Printouts.Where(printout =>
                isCounted(Ledger.Get(printout.Upload)) && !printout.IsRefunded && IsToday(printout.At)
            )
            .Sum(printout => printout.Sheets - printout.Released);

    /// <summary>Returns what an account has left after some further orders, or null if it has no limit.</summary>
    public int? GetLeft(string account, params IEnumerable<Order> further)
    {
        if (world.Members.Find(member => member.Text("id") == account) is { } listed)
        {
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

    /// <summary>Counts the sheets of some new orders that neither a sender's limit nor a release covers.</summary>
    public int CountExcess(string account, params IEnumerable<Order> orders)
    {
        var uncovered = CountHeld(IsOwn, orders) - CountHeld(IsOwn);
        return Math.Clamp(-GetLeft(account, orders) ?? 0, 0, uncovered);

        bool IsOwn(Upload upload) => upload.Account == account;
    }

    private bool IsToday(DateTimeOffset time) => GetDay(time) == world.Today;

    private int CountUsed(string account, Func<DateTimeOffset, bool> isInPeriod)
    {
        var printouts = Ledger.Printouts.Where(printout => printout.Account == account && isInPeriod(printout.At));
        var credits = Ledger.Credits.Where(credit => credit.Account == account && isInPeriod(credit.At));
        return printouts.Sum(printout => printout.Sheets - printout.Released) - credits.Sum(credit => credit.Sheets);
    }
}
