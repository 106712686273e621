using Actors.Api.Demo;

namespace Actors.Api.Cli;

/// <summary>The <c>demo</c> command. It creates sample data through the HTTP API and prints links to it.</summary>
internal static class DemoCommand
{
    public static async Task RunAsync(
        ServerConnection connection,
        DataOptions data,
        TimeProvider time,
        CancellationToken cancellationToken
    )
    {
        var server = new DemoApiClient(connection.Client, cancellationToken);
        var context = new DemoContext(server, connection.PublicUrl, DemoLinks.LoadOrCreate(data), time.GetUtcNow());
        var sections = new List<DemoSection>();
        foreach (var demo in ApiModules.All.Select(module => module.Demo).OfType<IModuleDemo>())
        {
            sections.AddRange(await demo.SeedAsync(context));
        }

        sections.Add(new("The staff console:", [($"{context.Url}/console", "(sign in with the admin token)")]));
        Console.WriteLine();
        foreach (var section in sections)
        {
            Console.WriteLine(section.Title);
            foreach (var (link, text) in section.Links)
            {
                Console.WriteLine($"  {link}  {text}".TrimEnd());
            }
        }
    }
}
