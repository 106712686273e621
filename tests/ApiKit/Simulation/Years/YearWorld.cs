using Actors.Operations;
using Actors.Privacy;

namespace Actors.ApiKit.Simulation.Years;

/// <summary>A person who was served once.</summary>
/// <param name="Day">The <see cref="YearWorld.BusinessDay"/> of that.</param>
internal sealed record Customer(int Number, DateOnly Day)
{
    /// <summary>It resembles no other customer's name, because the search for a person accepts other spellings.</summary>
    public string Surname => $"M{new Random(Number).GetString("abcdefghijklmnopqrstuvwxyz", length: 10)}";

    /// <summary>The ID of the customer's record.</summary>
    public string Id { get; init; } = "";
}

/// <summary>
/// An office that serves new customers every month, for longer than it keeps their records. A module's ordinary world
/// follows a few people closely for some days, and its model knows no retention. This one follows only the totals.
/// </summary>
internal abstract class YearWorld() : World(At(new(2027, 11, 15), OpeningHour))
{
    /// <summary>In the second zone of <see cref="ChangeZone"/>, it is still the day before.</summary>
    public const int OpeningHour = 9;

    /// <summary>Last month's records can still be changed, and those of the month before are deleted.</summary>
    public const int RetentionDays = 50;

    private const string DateInDoubt = "The date has jumped";

    private (ImmutableList<Customer> Counted, ImmutableList<Customer> Untouched) _backedUp;

    /// <summary>Everyone who was served, including those whom a restore has lost.</summary>
    public List<Customer> Served { get; } = [];

    /// <summary>The customers whom the report must count.</summary>
    public ImmutableList<Customer> Counted { get; set; } = [];

    /// <summary>The customers whose records no step has changed.</summary>
    public ImmutableList<Customer> Untouched { get; set; } = [];

    /// <summary>The day for which a customer counts who is served now.</summary>
    public virtual DateOnly BusinessDay => GetDay(Now);

    public sealed override IEnumerable<DateTimeOffset> Boundaries => [];

    /// <summary>Returns how many customers a month had, from its figures by <see cref="ReportedFigure.Name"/>.</summary>
    public abstract double? CountCustomers(Dictionary<string, double?> figures);

    /// <summary>Does the module's work for a new customer, within half an hour, and returns the record's ID.</summary>
    public abstract Task<string> ServeAsync(Customer customer);

    /// <summary>Gives a customer's record another date, group or state, from now on.</summary>
    public abstract Task MoveAsync(Customer customer);

    /// <summary>Renames something by which the totals are broken down, or which the records refer to.</summary>
    public abstract Task RenameAsync(string name);

    /// <summary>Takes a customer out of the totals, as a mistake. Returns false if the module has no such action.</summary>
    public virtual Task<bool> TryCorrectAsync(Customer customer) => Task.FromResult(false);

    /// <remarks>The simulator checks the totals itself.</remarks>
    public sealed override Task<Dictionary<string, string>> CheckAsync(Step? step, Outcome outcome) =>
        Task.FromResult<Dictionary<string, string>>([]);

    public override void OnBackedUp() => _backedUp = (Counted, Untouched);

    /// <remarks>What the restore repeats, and the work that is overdue since the backup, count for today.</remarks>
    public override void OnRestored()
    {
        Past.MayCorrect(Now);
        Counted = _backedUp.Counted;
        Untouched = _backedUp.Untouched.FindAll(Untouched.Contains);
    }

    /// <remarks>
    /// After the restore of an old backup, Actors logs an error and pauses retention until an administrator confirms the
    /// date. Jobs repeat the erasures within a minute.
    /// </remarks>
    public sealed override async Task OnRestartedAsync()
    {
        await Get<DateGuard>().ConfirmAsync(Cancellation);
        await PassTimeAsync(Now + Margin);
        while (Installation.Errors.TryPeek(out var error) && error.StartsWith(DateInDoubt, StringComparison.Ordinal))
        {
            Installation.Errors.TryDequeue(out _);
        }
    }

    protected sealed override async Task PopulateAsync()
    {
        var days = Get<IEnumerable<RetentionRule>>()
            .Where(rule => rule.Default.TotalDays > RetentionDays)
            .ToDictionary(rule => rule.Name, _ => RetentionDays);
        (await Staff.PutAsync("/api/privacy/retention", new { days })).Required();
        await OpenAsync();
    }

    /// <summary>Creates what all customers need.</summary>
    protected abstract Task OpenAsync();
}
