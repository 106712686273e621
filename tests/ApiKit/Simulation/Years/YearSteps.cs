using Actors.Api.Reports;

namespace Actors.ApiKit.Simulation.Years;

/// <summary>Chooses among the customers whose records retention has not reached.</summary>
internal enum Age
{
    Newest,
    Oldest,
}

/// <summary>A time to wait. The values are days.</summary>
internal enum Days
{
    /// <summary>A day is then over in every time zone.</summary>
    Two = 2,
    RestOfMonth = 27,
}

/// <summary>Time passes until the office opens on a later day.</summary>
[Step(StepAttribute.Basics)]
internal sealed record PassDays(Days Days) : Step<YearWorld>
{
    protected override async Task<Outcome> RunInAsync(YearWorld world)
    {
        await world.PassTimeAsync(World.At(world.Today.AddDays((int)Days), YearWorld.OpeningHour));
        return Outcome.Done;
    }
}

/// <summary>A new customer comes.</summary>
[Step(StepAttribute.Basics)]
internal sealed record ServeCustomer : Step<YearWorld>
{
    protected override async Task<Outcome> RunInAsync(YearWorld world)
    {
        var customer = new Customer(world.Served.Count, world.BusinessDay);
        var served = customer with { Id = await world.ServeAsync(customer) };
        world.Served.Add(served);
        world.Counted = world.Counted.Add(served);
        world.Untouched = world.Untouched.Add(served);
        return Outcome.Done;
    }
}

/// <summary>A step about a customer of this month or the last.</summary>
internal abstract record CustomerStep(Age Age) : Step<YearWorld>
{
    protected sealed override Task<Outcome> RunInAsync(YearWorld world)
    {
        var kept = world.Untouched.FindAll(customer => customer.Day.AddDays(YearWorld.RetentionDays) > world.Today);
        var chosen = Age is Age.Newest ? kept[^1] : kept[0];
        world.Untouched = world.Untouched.Remove(chosen);
        return ActAsync(world, chosen);
    }

    protected abstract Task<Outcome> ActAsync(YearWorld world, Customer customer);
}

/// <summary>A customer's data is erased on request.</summary>
[Step(StepAttribute.Basics)]
internal sealed record EraseCustomer(Age Age) : CustomerStep(Age)
{
    protected override async Task<Outcome> ActAsync(YearWorld world, Customer customer)
    {
        var outcome = await world.EraseAsync(customer.Surname);
        Invariant.Holds("views: a search finds a recent customer", outcome is Outcome.Done, $"{customer}");
        return outcome;
    }
}

/// <summary>Staff give a record another date, group or state.</summary>
[Step(StepAttribute.Basics)]
internal sealed record MoveRecord(Age Age) : CustomerStep(Age)
{
    protected override async Task<Outcome> ActAsync(YearWorld world, Customer customer)
    {
        await world.MoveAsync(customer);
        return Outcome.Done;
    }
}

/// <summary>Staff take a mistake back, which changes the totals of its day.</summary>
[Step(StepAttribute.Basics)]
internal sealed record CorrectRecord(Age Age) : CustomerStep(Age)
{
    protected override async Task<Outcome> ActAsync(YearWorld world, Customer customer)
    {
        if (!await world.TryCorrectAsync(customer))
        {
            return Outcome.Refused;
        }

        world.Past.MayCorrect(customer.Day);
        world.Counted = world.Counted.Remove(customer);
        return Outcome.Done;
    }
}

/// <summary>Staff rename an event, a terminal or the like.</summary>
[Step(StepAttribute.Basics)]
internal sealed record RenameSomething : Step<YearWorld>
{
    protected override async Task<Outcome> RunInAsync(YearWorld world)
    {
        await world.RenameAsync($"Name of {world.Now:yyyyMMddHHmmss}");
        return Outcome.Done;
    }
}

/// <summary>The organisation changes to a time zone in which all customers so far came on another day.</summary>
[Step(StepAttribute.Basics)]
internal sealed record ChangeZone : Step<YearWorld>
{
    protected override async Task<Outcome> RunInAsync(YearWorld world)
    {
        var timeZone = world.Get<PublicOptions>().Zone.Id == World.Zone.Id ? "Pacific/Pago_Pago" : World.Zone.Id;
        var reply = await world.Staff.PutAsync("/api/organisation/profile", new { name = "Town", timeZone });
        return reply.Required().Outcome;
    }
}

/// <summary>The council reads the report of each year.</summary>
[Step(StepAttribute.Basics)]
internal sealed record ReadReports : Step<YearWorld>
{
    protected override async Task<Outcome> RunInAsync(YearWorld world)
    {
        var sums = (
            from module in world.Get<IEnumerable<IModuleReport>>()
            from figure in module.Figures
            where figure.ComputeAsync is null
            select $"{module.Product.Name}.{figure.Name}"
        ).ToList();
        foreach (var year in world.Served.Select(customer => customer.Day.Year).Distinct())
        {
            var figures = await ReportedFigure.ReadAsync(world.Staff, new(new(year, 1, 1), new(year, 12, 31)));
            foreach (var figure in figures.Where(figure => sums.Contains(figure.Name)))
            {
                Invariant.Agree(
                    "totals: a year is the sum of its months",
                    $"{figure.Name} of {year}",
                    ("the year", figure.Value),
                    ("its months", figure.Months.Values.Sum())
                );
            }

            CheckCustomers(world, figures);
        }

        return Outcome.NoEffect;
    }

    private static void CheckCustomers(YearWorld world, List<ReportedFigure> figures)
    {
        foreach (var month in figures[0].Months.Keys)
        {
            var values = figures.ToDictionary(figure => figure.Name, figure => figure.Months[month]);
            var count = world.Counted.Count(customer => customer.Day >= month && customer.Day < month.AddMonths(1));
            Invariant.Agree<double?>(
                "totals: a month counts the customers who were served in it",
                $"{month:yyyy-MM}",
                ("the history", count),
                ("the report", world.CountCustomers(values) ?? 0)
            );
        }
    }
}

/// <summary>An administrator makes sure that retention has run. Otherwise, the history would show little.</summary>
[Step(StepAttribute.Basics)]
internal sealed record SearchForOldCustomers : Step<YearWorld>
{
    protected override async Task<Outcome> RunInAsync(YearWorld world)
    {
        foreach (var customer in world.Untouched.Take(3))
        {
            var found = (
                await world.Staff.PostAsync("/api/privacy/search", new { term = customer.Surname })
            ).Required();
            Invariant.Holds(
                "withdrawals: retention leaves nothing of last year's customers",
                found.Json.Items("groups").TrueForAll(group => group.Items("records").Count == 0),
                $"{customer}: {found}"
            );
        }

        return Outcome.NoEffect;
    }
}
