using Actors.Api.Samples;

namespace Actors.Api.Meetings;

/// <summary>The routes of the sample meeting's simulated room. They answer 404 without sample data.</summary>
internal static class SampleRoomEndpoints
{
    private const string RoomPath = "/sample/room/";
    private const int MaxTextLength = 64;

    public static void MapSampleRoom(this IEndpointRouteBuilder app)
    {
        app.MapGet(SampleMeeting.JoinPath, JoinAsync).ExcludeFromDescription();
        app.MapGet(RoomPath + "{person}", ShowAsync).ExcludeFromDescription();
        app.MapPost(RoomPath + "{person}/leave", LeaveAsync).ExcludeFromDescription();
        app.MapPost(RoomPath + "{person}/end", EndAsync).ExcludeFromDescription();
    }

    private static async Task<IResult> JoinAsync(HttpContext http, SampleSetStore store, IGrainFactory grains)
    {
        var slug = MeetingsSample.GetSlug(await store.GetAsync(http.RequestAborted));
        var query = http.Request.Query;
        var person = RandomNumberGenerator.GetHexString(32, lowercase: true);
        var name = query["fullName"].ToString();
        var userId = (string?)query["userID"] ?? $"w_{Guid.NewGuid():N}";
        if (!http.IsHeadRequest() && IsValid(name) && IsValid(userId))
        {
            await grains.GetSampleRoomGrain(slug).JoinAsync(person, query["password"].ToString(), name, userId);
            await grains.GetBbbServerGrain(slug).ForcePollAsync();
        }

        return Results.Redirect(RoomPath + person);

        static bool IsValid(string text) => text.Length <= MaxTextLength && !text.Any(char.IsControl);
    }

    private static async Task<IResult> ShowAsync(
        HttpContext http,
        SampleSetStore store,
        IGrainFactory grains,
        string person
    )
    {
        var slug = MeetingsSample.GetSlug(await store.GetAsync(http.RequestAborted));
        var room = await grains.GetSampleRoomGrain(slug).PollAsync(person);
        return room is { Self: not null }
            ? SampleRoomPage.Create(http.GetPublicLanguage(), room, RoomPath + person)
            : CreateFarewell(http, hasEnded: room is { HasEnded: true });
    }

    private static async Task<IResult> LeaveAsync(
        HttpContext http,
        SampleSetStore store,
        IGrainFactory grains,
        string person
    )
    {
        var slug = MeetingsSample.GetSlug(await store.GetAsync(http.RequestAborted));
        await grains.GetSampleRoomGrain(slug).LeaveAsync(person);
        await grains.GetBbbServerGrain(slug).ForcePollAsync();
        return CreateFarewell(http, hasEnded: false);
    }

    private static async Task<IResult> EndAsync(
        HttpContext http,
        SampleSetStore store,
        IGrainFactory grains,
        string person
    )
    {
        var samples = await store.GetAsync(http.RequestAborted);
        var room = await grains.GetSampleRoomGrain(MeetingsSample.GetSlug(samples)).PollAsync(person);
        if (room is { Self.IsModerator: true })
        {
            await grains.GetMeetingGrain(Guid.Parse(room.Meeting)).EndConferenceAsync(close: false);
        }

        return await ShowAsync(http, store, grains, person);
    }

    private static PageResult CreateFarewell(HttpContext http, bool hasEnded)
    {
        var language = http.GetPublicLanguage();
        return hasEnded
            ? AdvicePage.Create(language, language.L("The meeting has ended"), language.L("You can close this page."))
            : AdvicePage.Create(
                language,
                language.L("You have left the meeting"),
                language.L("To rejoin, open your link again.")
            );
    }
}
