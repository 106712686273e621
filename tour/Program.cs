using System.Net;
using System.Net.WebSockets;
using System.Runtime.InteropServices;
using Actors.Tour;
using Microsoft.AspNetCore.SignalR;

const string Usage = """
    Shows the five modules at work, through the public API.
      dotnet run --project tour                           starts its own Actors, in a temporary folder
      dotnet run --project tour -- <url> <admin token>    uses a disposable installation, and leaves its data there
    """;

Uri? address = null;
var isOwn = args.Length == 0;
var hasAddress = args.Length == 2 && Uri.TryCreate(args[0], UriKind.Absolute, out address);
if (!isOwn && (!hasAddress || address?.Scheme is not ("http" or "https")))
{
    await Console.Error.WriteLineAsync(Usage);
    return 2;
}

if (address is null or { IsLoopback: true })
{
    // .NET would send even requests for this machine to the proxy of the environment.
    HttpClient.DefaultProxy = new WebProxy();
}

using var stopping = new CancellationTokenSource();
using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
try
{
    await using var own = isOwn ? await LocalActors.StartAsync(stopping.Token) : null;
    using var tour = new TourClient(own?.Address ?? address!, own?.AdminToken ?? args[1], stopping.Token)
    {
        IsOwn = isOwn,
    };
    await CheckIn.ShowAsync(tour);
    await Printing.ShowAsync(tour);
    await Meetings.ShowAsync(tour);
    await Notifications.ShowAsync(tour);
    await Permits.ShowAsync(tour);
    var skipped = string.Concat(tour.Skipped.Select(what => $" Skipped: {what}."));
    Console.WriteLine($"\nThe tour is over: {tour.StepCount} steps gave the right answers.{skipped}");
    return 0;
}
catch (Exception) when (stopping.IsCancellationRequested)
{
    return 130;
}
catch (Exception exception)
    when (exception
            is TourException
                or HttpRequestException
                or WebSocketException
                or HubException
                or TaskCanceledException
    )
{
    await Console.Error.WriteLineAsync($"\nThe tour failed. {exception.Message}");
    return 1;
}

void Stop(PosixSignalContext signal)
{
    // Keep running until the tour's own Actors has stopped and its folder is deleted.
    signal.Cancel = true;
    stopping.Cancel();
}
