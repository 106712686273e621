namespace Actors.ApiKit.Simulation.Years;

/// <summary>Fifteen months in a module's <see cref="YearWorld"/>.</summary>
internal sealed record Year(Type WorldType) : Setup
{
    private const int Months = 15;
    private const int MonthOfBackup = 5;

    /// <summary>The second restore brings back records that retention has deleted since.</summary>
    private static readonly int[] s_monthsOfRestores = [MonthOfBackup + 1, MonthOfBackup + 3];

    public override World CreateWorld() => (World)Activator.CreateInstance(WorldType)!;

    /// <summary>Returns a history that has every kind of change, in an order that the seed decides.</summary>
    public History Plan(int seed)
    {
        Step[] ofCustomers =
        [
            .. Enum.GetValues<Age>()
                .SelectMany(age => new Step[] { new EraseCustomer(age), new MoveRecord(age), new CorrectRecord(age) }),
        ];
        Step[] ofOffice = [new RenameSomething(), new ChangeZone()];
        Step[] changes =
        [
            .. Enumerable.Repeat(ofCustomers.Concat(ofOffice), 3).SelectMany(round => round),
            new Restart(),
            new Deactivate(),
        ];
        new Random(seed).Shuffle(changes);
        var byMonth = changes.Chunk(2).ToList();
        var steps = Enumerable
            .Range(0, Months)
            .SelectMany(month => PlanMonth(month, byMonth.ElementAtOrDefault(month) ?? []));
        return new(this, [.. steps, new ReadReports(), new SearchForOldCustomers()]);
    }

    private static IEnumerable<Step> PlanMonth(int month, Step[] changes)
    {
        yield return new ServeCustomer();
        yield return new ServeCustomer();
        yield return new PassDays(Days.Two);
        foreach (var change in changes)
        {
            yield return change;
        }

        // What the changes have caused today is compared from here on.
        yield return new PassDays(Days.Two);
        if (month == MonthOfBackup)
        {
            yield return new BackUp();
        }

        if (s_monthsOfRestores.Contains(month))
        {
            yield return new Restore();
        }

        yield return new PassDays(Days.RestOfMonth);
    }
}
