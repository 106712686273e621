using System.Net;
using Actors.Api.Demo;

namespace Actors.Api.Printing;

/// <summary>Creates a print member and a simulated terminal.</summary>
internal sealed class PrintingDemo : IModuleDemo
{
    private const string Surname = "Lovelace";
    private const string UnionNumber = "1815";
    private const string TerminalLink = "Terminal";

    public async Task<IReadOnlyList<DemoSection>> SeedAsync(DemoContext demo)
    {
        // After an earlier run, the member already exists.
        var member = new { surname = Surname, unionNumber = UnionNumber };
        await demo.Server.SendAsync(
            HttpMethod.Post,
            "/api/print/members",
            member,
            expectedError: HttpStatusCode.Conflict
        );
        var token = await GetOrCreateTerminalTokenAsync(demo.Server, demo.Links);
        return
        [
            new(
                "A simulated print terminal, and the page to print from:",
                [
                    ($"{demo.Url}/terminal#token={token}&simulate", ""),
                    ($"{demo.Url}/print", $"({Surname}, {UnionNumber})"),
                ]
            ),
        ];
    }

    private static async Task<string> GetOrCreateTerminalTokenAsync(DemoApiClient server, DemoLinks links)
    {
        if (links.Find<string>(TerminalLink) is { } token)
        {
            var identity = await server.SendAsync(
                HttpMethod.Get,
                "/auth/me",
                token: token,
                expectedError: HttpStatusCode.Unauthorized
            );
            if (identity is not null)
            {
                // The terminal from an earlier run is still valid.
                return token;
            }
        }

        var created = await server.SendAsync(
            HttpMethod.Post,
            "/api/print/terminals",
            new { name = "Borne de démonstration / Demo terminal" }
        );
        var newToken = (string)created!["token"]!;
        links.Save(TerminalLink, newToken);
        return newToken;
    }
}
