using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>An event with one scanner, and a ticket for each person.</summary>
internal sealed class BadgeDoor(ShopWorld world)
{
    public const string Campaign = "/api/campaigns/fair";

    /// <summary>How long the guide lets a badge wait for its terminal.</summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(30);

    public string Reader { get; private set; } = "";

    /// <summary>When the scanner was created, or last uploaded a scan.</summary>
    public DateTimeOffset LastOnlineAt { get; set; }

    public Dictionary<Person, string> Tickets { get; } = [];

    /// <summary>Where staff have told the scanner to print.</summary>
    public Terminal? PairedWith { get; set; }

    /// <summary>Whether a restore has just undone the latest pairing. An ended one must stay ended.</summary>
    public bool IsRestored { get; set; }

    public async Task AddAsync()
    {
        (await world.Staff.PutAsync(Campaign, new { name = "Fair" })).Required();
        Reader = await SaveAsync("reader", new { name = "Door", enable_tallying = true });
        LastOnlineAt = world.Now;
        foreach (var person in Enum.GetValues<Person>())
        {
            Tickets[person] = await SaveAsync("certificate", new { data = new { name = $"Visitor {(int)person}" } });
        }
    }

    /// <summary>Returns a badge that must still come out at a terminal.</summary>
    public Badge? FindDueBadge(Terminal terminal) =>
        world.Ledger.Badges.Find(badge =>
            badge.Terminal == terminal && !badge.IsPrinted && world.Now - badge.At < MaxWait - World.Margin
        );

    public async Task CheckAsync()
    {
        var id = (await world.Staff.ListAsync($"{Campaign}/badge-printers")).SingleOrDefault()?.Text("terminalId");
        var shown = Enum.GetValues<Terminal>()
            .Cast<Terminal?>()
            .SingleOrDefault(terminal => world.GetDevice(terminal!.Value).Id == id);
        if (IsRestored && PairedWith is not null)
        {
            PairedWith = shown;
        }

        IsRestored = false;
        Invariant.Agree(
            "views: a scanner prints where staff have paired it",
            "the scanner",
            ("staff", PairedWith),
            ("the list", shown)
        );
        var missing = world
            .Devices.Where(device => device.IsConnected)
            .Select(device => FindDueBadge(device.Terminal))
            .FirstOrDefault(badge => badge is not null);
        Invariant.Holds(
            "printing: a badge comes out as soon as its terminal is connected",
            missing is null,
            $"{missing}"
        );
    }

    private async Task<string> SaveAsync(string kind, object body) =>
        (await world.Staff.PostAsync($"/qrcode/fair/save-{kind}/", body)).Required().Json["data"]!.Text("uuid");
}
