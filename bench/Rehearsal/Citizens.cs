using System.Net.WebSockets;

namespace Actors.Bench.Rehearsal;

/// <summary>Citizens who print, join meetings and receive notifications while the event is running.</summary>
/// <remarks>The print terminal, BigBlueButton and the push service are simulated over their real protocols.</remarks>
internal sealed class Citizens(RetryingClient admin, BbbDouble bbb, PushServiceDouble push) : IDisposable
{
    private const string MemberName = "Germain";
    private const string MemberNumber = "1776";
    private const string User = "germain";
    private static readonly TimeSpan s_pause = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan s_printTimeout = TimeSpan.FromSeconds(30);

    private readonly RetryingClient _anonymous = new(token: null);
    private readonly PushDevice _device = push.Subscribe();
    private readonly List<string> _participants = [];
    private readonly List<string> _notifications = [];
    private readonly List<string> _problems = [];
    private string _terminalToken = "";
    private int _printCount;
    private int _repeatedPrintCount;

    public string Summary =>
        $"{_printCount} documents printed ({_repeatedPrintCount} attempts repeated), "
        + $"{_participants.Count} meetings joined, {_notifications.Count} notifications sent";

    /// <param name="bbbAddress">The address at which the containers reach BigBlueButton.</param>
    public async Task SetUpAsync(Uri bbbAddress)
    {
        await admin.PostAsync("/api/print/members", new { surname = MemberName, unionNumber = MemberNumber });
        var terminal = await admin.PostAsync("/api/print/terminals", new { name = "Hall" });
        _terminalToken = terminal.GetProperty("token").GetString()!;
        await admin.PostAsync(
            "/api/meetings/servers",
            new
            {
                name = "visio",
                url = bbbAddress,
                secret = bbb.Secret,
            }
        );
        var userToken = await admin.PostAsync($"/api/users/{User}/tokens");
        using var user = new RetryingClient(userToken.GetProperty("token").GetString());
        await user.PostAsync("/push/subscriptions", _device.ToJson());
    }

    public Task VisitAsync(CancellationToken closing)
    {
        return Task.WhenAll(RepeatAsync(PrintAsync), RepeatAsync(MeetAsync), RepeatAsync(NotifyAsync));

        async Task RepeatAsync(Func<Task> errand)
        {
            while (!closing.IsCancellationRequested)
            {
                await errand();
                await Task.Delay(s_pause, TimeProvider.System, CancellationToken.None);
            }
        }
    }

    /// <summary>Compares what Actors confirmed with what the terminal, BigBlueButton and the device received.</summary>
    public async Task<List<string>> FindProblemsAsync()
    {
        var joined = bbb.Conferences.Values.SelectMany(
            conference => conference.Participants,
            (_, person) => person.Name
        );
        var undelivered = _notifications.ToList();
        using var timeout = new CancellationTokenSource(Poll.Timeout, TimeProvider.System);
        try
        {
            while (undelivered.Count > 0)
            {
                var message = await push.WaitForNextMessageAsync(timeout.Token);
                undelivered.RemoveAll(summary => message.Text.Contains(summary, StringComparison.Ordinal));
            }
        }
        catch (OperationCanceledException)
        {
            _problems.AddRange(undelivered.Select(summary => $"The notification '{summary}' never arrived."));
        }

        if (bbb.Conferences.Count != _participants.Count)
        {
            _problems.Add($"{_participants.Count} meetings have {bbb.Conferences.Count} conferences.");
        }

        return [.. _problems, .. _participants.Except(joined).Select(name => $"{name} is not in a conference.")];
    }

    public void Dispose()
    {
        _anonymous.Dispose();
        _device.Dispose();
    }

    private async Task PrintAsync()
    {
        var document = PdfBuilder.WithPageCount(1 + (_printCount % 5));
        var file = await _anonymous.PostAsync(
            "/print/file",
            new
            {
                surname = MemberName,
                number = MemberNumber,
                filename = "form.pdf",
            }
        );
        var pin = file.GetProperty("pin").GetString()!;
        await _anonymous.UploadAsync($"/api/print/files/{pin}/document", document);
        var startedAt = Stopwatch.GetTimestamp();
        while (!await TryPrintAsync(pin, document))
        {
            _repeatedPrintCount++;
            Cluster.Check.That(Stopwatch.GetElapsedTime(startedAt) < Poll.Timeout);
            await Task.Delay(s_pause, TimeProvider.System);
        }

        _printCount++;
    }

    /// <summary>Returns false if the terminal was not ready, so that the citizen was never told that it would print.</summary>
    private async Task<bool> TryPrintAsync(string pin, byte[] document)
    {
        using var timeout = new CancellationTokenSource(s_printTimeout, TimeProvider.System);
        var isConfirmed = false;
        try
        {
            await using var terminal = await WindowsTerminal.ConnectAsync(
                ComposeStack.Address,
                _terminalToken,
                timeout.Token
            );
            var code = (string?)(await terminal.ReadUntilMessageWithAsync("qr_token", timeout.Token))["qr_token"];
            await _anonymous.PostAsync("/print/qr", new { qr_token = code, files = new[] { pin } });
            isConfirmed = true;
            timeout.CancelAfter(Poll.Timeout);
            var job = await terminal.ReadUntilMessageWithAsync("files", timeout.Token);
            if (
                await terminal.DownloadFilesAsync(job, timeout.Token) is not [var printed]
                || !printed.SequenceEqual(document)
            )
            {
                _problems.Add($"The terminal received the wrong document for PIN {pin}.");
            }
        }
        catch (Exception exception)
            when (exception
                    is WebSocketException
                        or HttpRequestException
                        or InvalidOperationException
                        or OperationCanceledException
            )
        {
            Console.WriteLine($"  printing PIN {pin} failed: {exception.Message}");
            if (isConfirmed)
            {
                _problems.Add($"The job for PIN {pin} was confirmed, but not printed: {exception.Message}");
            }
        }

        return isConfirmed;
    }

    private async Task MeetAsync()
    {
        var name = $"Citizen {_participants.Count + 1}";
        var meeting = await admin.PostAsync(
            "/bbb/visio/meeting/",
            new
            {
                name = "Appointment",
                idempotent_id = name,
                user_full_name = name,
            }
        );
        await _anonymous.GetTextAsync(meeting.GetProperty("data").GetProperty("join_user_url").GetString()!);
        _participants.Add(name);
    }

    private async Task NotifyAsync()
    {
        var id = $"permit-{_notifications.Count + 1}";
        var summary = $"Your {id} is ready";
        await admin.PostAsync(
            "/api/notifications",
            new
            {
                id,
                user = User,
                origin = "permits",
                summary,
            }
        );
        _notifications.Add(summary);
    }
}
