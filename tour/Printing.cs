using System.Net.WebSockets;
using static Actors.Tour.TourClient;

namespace Actors.Tour;

/// <summary>A member's file reaches a print terminal, in the protocol of print-api.</summary>
internal static class Printing
{
    public static async Task ShowAsync(TourClient tour)
    {
        Chapter("Printing", "Simulated: the print terminal. Its WebSocket is fed by the terminal's grain.");

        tour.Step("A member uploads a PDF, and gets a PIN.");
        var number = $"{tour.RunId}";
        await tour.AsAdminAsync("POST /api/print/members", new { surname = "Ivanov", unionNumber = number });
        var file = await tour.CallAsync(
            "POST /print/file",
            new
            {
                surname = "Ivanov",
                number,
                filename = "a.pdf",
            }
        );
        var pin = (string)file["pin"]!;
        var pdf = await File.ReadAllBytesAsync(Path.Combine(AppContext.BaseDirectory, "page.pdf"), tour.Cancellation);
        using var upload = new ByteArrayContent(pdf);
        await tour.CallAsync($"POST /print/file/{pin}", upload);

        tour.Step("A terminal connects by WebSocket, and shows a QR code. The member scans it, and sends the PIN.");
        var token = (string)(await tour.AsAdminAsync("POST /api/print/terminals", new { name = "Tour" }))["token"]!;
        using var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Authorization", $"token {token}");
        var scheme = tour.Address.Scheme is "https" ? "wss" : "ws";
        await socket.ConnectAsync(new Uri($"{scheme}://{tour.Address.Authority}/print/qr"), tour.Cancellation);
        var code = await tour.WaitAsync("The QR code", ReceiveAsync("qr_token"));
        await tour.CallAsync("POST /print/qr", new { qr_token = code["qr_token"], files = new[] { pin } });
        var job = await tour.WaitAsync("The job", ReceiveAsync("files"));
        var printed = await tour.DownloadAsync($"/print/static/{job["files"]![0]!["filename"]}", token);
        Check("the terminal has the member's PDF", printed.SequenceEqual(pdf), true);

        tour.Step("An operator reboots the terminal.");
        await tour.AsAdminAsync("POST /print/admin/reboot", new { terminal_token = token });
        var command = await tour.WaitAsync("The command", ReceiveAsync("reboot"));
        Check("reboot", command["reboot"], true);

        // Every message has the current QR code. Some also have files or a command.
        async Task<JsonNode> ReceiveAsync(string member)
        {
            var buffer = new byte[128 * 1024];
            while (await socket.ReceiveAsync(buffer, tour.Cancellation) is { CloseStatus: null } received)
            {
                var message = JsonNode.Parse(buffer.AsSpan(0, received.Count))!;
                Show("WebSocket", message);
                if (message[member] is not null)
                {
                    return message;
                }
            }

            throw new TourException("Actors closed the terminal's WebSocket.");
        }
    }
}
