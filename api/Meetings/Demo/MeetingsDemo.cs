using System.Net;
using Actors.Api.Demo;

namespace Actors.Api.Meetings;

/// <summary>Simulates a BigBlueButton server, and creates a meeting on it.</summary>
internal sealed class MeetingsDemo : IModuleDemo
{
    private const string MeetingParticipantName = "Marie Dupont";

    public async Task<IReadOnlyList<DemoSection>> SeedAsync(DemoContext demo)
    {
        var body = new
        {
            name = "Rendez-vous de démonstration / Demo meeting",
            idempotent_id = "demo",
            metadata = new
            {
                prepare = new[] { "Une pièce d'identité / An identity card" },
                place = "En ligne / On line",
            },
        };
        var created = await demo.Server.SendAsync(
            HttpMethod.Post,
            $"/bbb/{DemoBbb.ServerName}/meeting/",
            body,
            expectedError: HttpStatusCode.NotFound
        );
        if (created is null)
        {
            return
            [
                new(
                    "The demo meeting was skipped: real BigBlueButton servers are configured, or Bbb:Demo is false.",
                    []
                ),
            ];
        }

        var meeting = created["data"]!;
        var link = await demo.Server.SendAsync(
            HttpMethod.Post,
            GetPath(meeting["url"]!) + "links/",
            new { id = "marie", name = MeetingParticipantName }
        );
        return
        [
            new(
                "A meeting on a simulated BigBlueButton server:",
                [
                    ($"{demo.Url}/meeting/{meeting["guid"]}", "the waiting room"),
                    (demo.Url + GetPath(meeting["join_agent_url"]!), "the agent's link"),
                    (demo.Url + GetPath(link!["data"]!["url"]!), $"the personal link of {MeetingParticipantName}"),
                ]
            ),
        ];

        // Use only the path, because this command may reach the API at an address other than its public URL.
        static string GetPath(object link) => new Uri(link.ToString()!).AbsolutePath;
    }

    public void AddSimulators(IServiceCollection services)
    {
        var meetings = services.GetSettings<MeetingOptions>();
        if (meetings.Demo is not false && meetings.Servers.Count == 0)
        {
            // The simulated BigBlueButton server needs no URL, because calls to it never leave this process.
            meetings.Servers = new Dictionary<string, BbbServerOptions>(StringComparer.Ordinal)
            {
                [DemoBbb.ServerName] = new(),
            };
            services.AddSingleton<BbbClient>();
            services.AddSingleton<DemoBbb>();
            services.AddSingleton<IBbbApi>(provider => provider.GetRequiredService<DemoBbb>());
        }
    }

    public void UseSimulators(WebApplication app)
    {
        // Do not block the routes of a real BigBlueButton server that is named "demo".
        if (app.Services.GetService<DemoBbb>() is not null)
        {
            var setting = app.Services.GetRequiredService<MeetingOptions>().Demo;
            app.UseDemoSwitch("/demo/bbb", setting);
            app.UseDemoSwitch("/bbb/" + DemoBbb.ServerName, setting);
        }
    }

    public void MapSimulators(WebApplication app)
    {
        if (app.Services.GetService<DemoBbb>() is not null)
        {
            app.MapDemoRooms();
        }
    }
}
