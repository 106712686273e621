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

/// <summary>Sheets that staff added to a member's allowance, or deducted.</summary>
internal sealed record Credit(string Account, DateTimeOffset At, int Sheets);

/// <summary>A badge that a check-in or staff have asked for.</summary>
internal sealed record Badge(Person Person, Terminal Terminal, DateTimeOffset At, bool IsPrinted = false);

/// <summary>What people asked for, and what came out of the printers. A copy is a backup.</summary>
internal sealed record Ledger
{
    public ImmutableList<Upload> Uploads { get; set; } = [];

    public ImmutableList<Print> Prints { get; set; } = [];

    public ImmutableList<Credit> Credits { get; set; } = [];

    /// <summary>A terminal for each command that has not reached it yet.</summary>
    public ImmutableList<Terminal> Commands { get; set; } = [];

    public ImmutableList<Badge> Badges { get; set; } = [];

    public ImmutableHashSet<Person> CheckedIn { get; set; } = [];

    /// <summary>When each terminal was last connected.</summary>
    public ImmutableDictionary<Terminal, DateTimeOffset> SeenAt { get; set; } = [];

    /// <summary>The prints of which a terminal has told at least one sheet.</summary>
    public IEnumerable<Print> Charged => Prints.Where(print => print.Told > 0);

    public Upload Get(string name) => Uploads.Single(upload => upload.Name == name);

    public void Update(Upload upload) => Uploads = Uploads.Replace(Get(upload.Name), upload);

    public Print GetPrint(string id) => Prints.Single(print => print.Id == id);

    /// <summary>Returns the prints of a print's job, in the order in which they come out.</summary>
    public ImmutableList<Print> GetJob(Print print) =>
        Prints.FindAll(other => other.Id == print.Id || (other.Job is not null && other.Job == print.Job));

    public void Update(Print print) => Prints = Prints.Replace(GetPrint(print.Id), print);

    public void Update(Predicate<Print> isChanged, Func<Print, Print> change) =>
        Prints = Prints.ConvertAll(print => isChanged(print) ? change(print) : print);

    /// <summary>Notes that a terminal has told the API of all paper of a print. A file's release pays first.</summary>
    public void Tell(Print print, Stage stage, DateTimeOffset now)
    {
        var released = Math.Min(print.Paper - print.Told, CountUnusedRelease(print.Upload));
        Update(
            print with
            {
                Stage = stage,
                Told = print.Paper,
                Released = print.Released + released,
                BeganAt = print.BeganAt ?? now,
            }
        );
    }

    /// <summary>Counts the released sheets of a file that were printed and not refunded.</summary>
    public int CountUsedRelease(string upload) =>
        Prints.Where(print => print.Upload == upload && !print.IsRefunded).Sum(print => print.Released);

    public int CountUnusedRelease(string upload) => Get(upload).Released - CountUsedRelease(upload);
}
