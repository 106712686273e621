using Actors.ApiKit.Simulation;

namespace Actors.Printing.Tests.Simulation;

/// <summary>The print options that decide how much paper a file takes.</summary>
internal sealed record Layout(string Pages = "", int Copies = 1, bool TwoSided = false)
{
    /// <summary>Reads options in the format of either API.</summary>
    public static Layout Read(JsonNode options) =>
        new(options.Text("pages"), options.Number("copies"), options.Flag("twoSided") || options.Flag("two_sided"));

    /// <summary>Counts the sheets that a printer feeds. The world selects at most one range of pages.</summary>
    public int CountSheets(Document document)
    {
        var range = Pages.Split('-', StringSplitOptions.RemoveEmptyEntries).Select(int.Parse).ToList();
        var sides = range.Count == 0 ? (int)document : range[^1] - range[0] + 1;
        return (TwoSided ? (sides + 1) / 2 : sides) * Copies;
    }
}

/// <summary>A document that was uploaded, as its sender knows it.</summary>
/// <param name="Name">Names it in every replay. It is also the name of the file.</param>
/// <param name="Account">The member's ID, or the guest's name.</param>
internal sealed record Upload(
    string Name,
    Document Document,
    string Account,
    string Pin,
    string StoredName,
    DateTimeOffset ExpiresAt
)
{
    public Layout Layout { get; init; } = new();

    public bool IsDeleted { get; init; }

    /// <summary>The sheets that staff have released, and not taken back.</summary>
    public int Released { get; init; }

    public bool IsGuest => !char.IsDigit(Account[0]);
}

/// <summary>One file of an accepted request.</summary>
/// <param name="Job">The job's ID, or null if the Windows terminal fetched the file by PIN.</param>
/// <param name="Sheets">The sheets that the sender's options take at this terminal.</param>
internal sealed record Order(string? Job, string Upload, Terminal Terminal, int Sheets, DateTimeOffset At)
{
    public static readonly string[] OpenStates = ["queued", "taken", "printing", "stopped", "unknown"];

    /// <summary>The state that follows from what the terminal and staff did, in the words of the API.</summary>
    public string State { get; init; } = "queued";

    /// <summary>Whether the Windows terminal has downloaded it, which is all that it tells.</summary>
    public bool IsDownloaded { get; init; }

    /// <summary>When the kiosk was allowed to print it.</summary>
    public DateTimeOffset? TakenAt { get; init; }

    /// <summary>The sheets that the kiosk has reported.</summary>
    public int Printed { get; init; }

    public bool IsOpen => !IsDownloaded && OpenStates.Contains(State);

    public bool IsWaiting => State is "queued";

    /// <summary>Whether the kiosk's last report was that it has no paper for the first sheet.</summary>
    public bool LacksPaper { get; init; }

    public bool HasNotBegun => IsWaiting || (State is "stopped" && LacksPaper);
}

/// <summary>Paper that came out of a printer and is to be charged.</summary>
/// <param name="Released">The part of the sheets for which staff had been paid.</param>
internal sealed record Printout(
    int Number,
    string Upload,
    string Account,
    Terminal Terminal,
    DateTimeOffset At,
    int Sheets,
    int Released
)
{
    public bool IsRefunded { get; init; }

    /// <summary>The job's ID, or null if the Windows terminal fetched the file by PIN.</summary>
    public string? Job { get; init; }
}

/// <summary>Sheets that staff added to a member's allowance, or refunded, or deducted.</summary>
internal sealed record Credit(string Account, DateTimeOffset At, int Sheets);

/// <summary>A badge that a check-in or staff have asked for.</summary>
internal sealed record Badge(Person Person, Terminal Terminal, DateTimeOffset At, bool IsPrinted = false);

/// <summary>What people asked for, and what came out of the printers. A copy is a backup.</summary>
internal sealed record Ledger
{
    public ImmutableList<Upload> Uploads { get; set; } = [];

    public ImmutableList<Order> Orders { get; set; } = [];

    public ImmutableList<Printout> Printouts { get; set; } = [];

    public ImmutableList<Complaint> Complaints { get; set; } = [];

    public ImmutableList<Credit> Credits { get; set; } = [];

    /// <summary>A terminal for each command that has not reached it yet.</summary>
    public ImmutableList<Terminal> Commands { get; set; } = [];

    public ImmutableList<Badge> Badges { get; set; } = [];

    public ImmutableHashSet<Person> CheckedIn { get; set; } = [];

    /// <summary>When each terminal was last connected.</summary>
    public ImmutableDictionary<Terminal, DateTimeOffset> SeenAt { get; set; } = [];

    public Upload Get(string name) => Uploads.Single(upload => upload.Name == name);

    public void Update(Upload upload) => Uploads = Uploads.Replace(Get(upload.Name), upload);

    public void Update(Order order, Order next) => Orders = Orders.Replace(order, next);

    /// <summary>Changes the state of a job's files that are still open.</summary>
    public void SetState(string job, string state) =>
        Orders = Orders.ConvertAll(order => order.Job == job && order.IsOpen ? order with { State = state } : order);

    public void Cancel(Func<Order, bool> isCancelled) =>
        Orders.FindAll(order => order.IsOpen && isCancelled(order)).ForEach(order => SetState(order.Job!, "cancelled"));

    /// <summary>Counts the released sheets of a file that were printed and not refunded.</summary>
    public int CountUsedRelease(string upload) =>
        Printouts
            .Where(printout => printout.Upload == upload && !printout.IsRefunded)
            .Sum(printout => printout.Released);

    public int CountUnusedRelease(string upload) => Get(upload).Released - CountUsedRelease(upload);

    public void AddPrintout(string upload, Terminal terminal, DateTimeOffset at, int sheets, string? job = null)
    {
        var released = Math.Min(sheets, CountUnusedRelease(upload));
        Printouts = Printouts.Add(
            new(Printouts.Count, upload, Get(upload).Account, terminal, at, sheets, released) { Job = job }
        );
    }

    public void Refund(Printout printout, DateTimeOffset at)
    {
        Printouts = Printouts.Replace(printout, printout with { IsRefunded = true });
        Credits = Credits.Add(new(printout.Account, at, printout.Sheets - printout.Released));
    }
}
