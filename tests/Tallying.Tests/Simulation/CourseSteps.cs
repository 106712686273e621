using Actors.ApiKit.Simulation;

namespace Actors.Tallying.Tests.Simulation;

/// <summary>How the sessions of a course repeat.</summary>
internal enum Rhythm
{
    Weekly,
    Fortnightly,
    DailyForThreeDays,
    InSlots,
}

/// <summary>One of the sessions of a course that are still to come.</summary>
internal enum Lesson
{
    First,
    Middle,
    Last,
}

/// <summary>What staff do to one session of a course.</summary>
internal enum LessonChange
{
    Move,
    Resize,
    CallOff,
    Delete,
}

/// <summary>A third event, whose sessions are a series, as staff typed it.</summary>
/// <param name="Shift">By how many days copies have moved it.</param>
internal sealed record Course(string Url, DateTime Start, Rhythm Rhythm, DateOnly LastDay, int Shift = 0)
{
    /// <summary>A longer series would run out with a warning, and its email is not part of this world.</summary>
    public const int MaxDays = 56;

    public static async Task<string> CreateEventAsync(FairWorld world)
    {
        var url = $"/api/campaigns/{world.NextCourseSlug()}";
        (await world.Staff.PutAsync(url, new { name = "Course" })).Required();
        return url;
    }

    public static string Describe(JsonNode session) =>
        $"{session.Time("start"):u} {session.Time("end"):u} {session.Number("places")} {session.Flag("calledOff")}";

    /// <summary>Adds the series to an event, as if it had been typed on the days to which it has been moved.</summary>
    public async Task<List<JsonNode>> AddToAsync(FairWorld world, string url)
    {
        var start = Start.AddDays(Shift);
        var pattern = Rhythm switch
        {
            Rhythm.Fortnightly => "WEEKLY;INTERVAL=2",
            Rhythm.DailyForThreeDays => "DAILY",
            _ => "WEEKLY",
        };
        var series = new
        {
            start = $"{start:s}",
            end = $"{start.AddHours(4):s}",
            places = Fair.Places,
            repeat = $"FREQ={pattern};UNTIL={LastDay.AddDays(Shift):yyyyMMdd}",
            slotMinutes = Rhythm is Rhythm.InSlots ? 120 : (int?)null,
        };
        return (await world.Staff.PostAsync($"{url}/sessions", series)).Required().Json.Items("items");
    }

    public Task<List<JsonNode>> ListAsync(FairWorld world) => world.Staff.ListAsync($"{Url}/sessions?limit=1000");
}

/// <summary>Staff add a series to a new event. One at night meets the change of the clocks.</summary>
[Step("series", "POST /api/campaigns/{slug}/sessions", Weight = 40)]
internal sealed record AddCourse(Rhythm Rhythm, bool AtNight) : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Course is null;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var first = world.Today.AddDays(1);
        var days = Rhythm switch
        {
            Rhythm.Fortnightly => 28,
            Rhythm.DailyForThreeDays => 2,
            _ => 14,
        };
        var start = first.ToDateTime(new TimeOnly(AtNight ? 22 : 10, 0));
        world.Course = new(await Course.CreateEventAsync(world), start, Rhythm, first.AddDays(days));
        await world.Course.AddToAsync(world, world.Course.Url);
        return Outcome.Done;
    }
}

/// <summary>Staff make an exception for one session of the course.</summary>
[Step("series", Weight = 20)]
internal sealed record ChangeLesson(Lesson Lesson, LessonChange Change) : Step<FairWorld>
{
    protected override bool IsPossibleIn(FairWorld world) => world.Course is not null;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var sessions = await world.Course!.ListAsync(world);
        var coming = sessions.FindAll(session => !session.Flag("calledOff") && session.Time("start") > world.Now);
        if (coming.Count < 2)
        {
            return Outcome.Refused;
        }

        var session = coming[(coming.Count - 1) * (int)Lesson / 2];
        var url = $"{world.Course.Url}/sessions/{session.Text("id")}";
        var reply = Change switch
        {
            LessonChange.Move => await world.Staff.PatchAsync(
                url,
                new { start = session.Time("start")!.Value.AddDays(1).AddMinutes(5) }
            ),
            LessonChange.Resize => await world.Staff.PatchAsync(url, new { places = session.Number("places") + 1 }),
            LessonChange.CallOff => await world.Staff.PostAsync($"{url}/call-off", new { }),
            _ => await world.Staff.DeleteAsync(url),
        };
        return reply.Outcome;
    }
}

/// <summary>Staff copy the course to begin three days later, and go on with the copy.</summary>
[Step("series", "POST /api/campaigns/{slug}/copy", Weight = 8)]
internal sealed record CopyCourse : Step<FairWorld>
{
    private const int Days = 3;

    protected override bool IsPossibleIn(FairWorld world) => world.Course is not null;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var course = world.Course!;
        var first = (await course.ListAsync(world)).First(session => !session.Flag("calledOff")).Time("start")!.Value;
        var startDate = DateOnly.FromDateTime(World.Zone.ToLocalTime(first)).AddDays(Days);
        var copy = await world.Staff.PostAsync($"{course.Url}/copy", new { name = world.NextCourseSlug(), startDate });
        var slug = copy.Required().Json.Text("slug");
        world.Course = course with { Url = $"/api/campaigns/{slug}", Shift = course.Shift + Days };
        return Outcome.Done;
    }
}

/// <summary>Staff extend the course by two weeks. Another event gets the longer series, to compare.</summary>
[Step("series", "POST /api/campaigns/{slug}/series/{id}/extend", Weight = 25)]
internal sealed record ExtendCourse : Step<FairWorld>
{
    private const int AddedDays = 14;

    protected override bool IsPossibleIn(FairWorld world) =>
        world.Course is { } course
        && course.LastDay.AddDays(AddedDays).DayNumber - DateOnly.FromDateTime(course.Start).DayNumber
            <= Course.MaxDays;

    protected override async Task<Outcome> RunInAsync(FairWorld world)
    {
        var course = world.Course!;
        var longer = course with { LastDay = course.LastDay.AddDays(AddedDays) };
        var twin = await Course.CreateEventAsync(world);
        var formerCount = (await course.AddToAsync(world, twin)).Count;
        var further = (await longer.AddToAsync(world, twin))
            .Skip(formerCount)
            .Where(session => session.Time("start") > world.Now);
        var expected = (await course.ListAsync(world))
            .Concat(further)
            .Select(Course.Describe)
            .Order(StringComparer.Ordinal);

        var series = (await world.Staff.ListAsync($"{course.Url}/series")).Single();
        var lastDay = longer.LastDay.AddDays(course.Shift);
        (await world.Staff.PostAsync($"{course.Url}/series/{series.Text("id")}/extend", new { lastDay })).Required();

        world.Course = longer;
        Invariant.Agree(
            "series: extending a series equals having made it longer",
            $"{course}",
            ("the longer series", string.Join(", ", expected)),
            (
                "the extension",
                string.Join(", ", (await course.ListAsync(world)).Select(Course.Describe).Order(StringComparer.Ordinal))
            )
        );
        return Outcome.Done;
    }
}
