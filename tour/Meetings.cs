using static Actors.Tour.TourClient;

namespace Actors.Tour;

/// <summary>A workflow arranges a video appointment, in the protocol of Passerelle.</summary>
internal static class Meetings
{
    public static async Task ShowAsync(TourClient tour)
    {
        Chapter("Meetings", "Simulated: BigBlueButton, by the sample data's server. Each meeting is a grain.");

        tour.Step("A workflow creates a meeting twice. It exists once.");
        var samples = (await tour.AsAdminAsync("PUT /api/sample-data"))["samples"]!.AsArray();
        var server = samples.Single(sample => (string?)sample!["module"] == "meetings")!["slug"];
        var request = new
        {
            name = "Rendez-vous",
            idempotent_id = $"form-{tour.RunId}",
            create_parameters = new { logoutURL = "https://portal.example.org/form/1234/" },
        };
        var meeting = (await tour.AsAdminAsync($"POST /bbb/{server}/meeting/", request))["data"]!;
        var repeated = (await tour.AsAdminAsync($"POST /bbb/{server}/meeting/", request))["data"]!;
        Check("the second GUID is the first", repeated["guid"], meeting["guid"]!);
        var listed = await tour.AsAdminAsync($"GET /api/meetings?search={request.idempotent_id}");
        Check("meetings with this ID", listed["total"], 1);

        tour.Step("The agent opens her link, and the meeting starts running.");
        var isRunning = GetPath("is_running_url");
        Check("is-running", (await tour.CallAsync($"GET {isRunning}"))["data"], false);
        await tour.DownloadAsync(GetPath("join_agent_url") + "?fullName=Sofia");
        var state = await tour.PollAsync(isRunning, answer => (bool)answer["data"]!, asAdmin: false);
        Check("is-running", state["data"], true);

        string GetPath(string link) => new Uri((string)meeting[link]!).AbsolutePath;
    }
}
