using System.Net.WebSockets;
using System.Text.RegularExpressions;

namespace Actors.Printing.Tests.Api;

/// <summary>Pins the bytes that terminals receive, because their software is updated apart from Actors.</summary>
[Collection(PrintCollection.Name)]
public sealed partial class TerminalWireTests(PrintApi api)
{
    private const string RecordSeparator = "\u001e";

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Hub_EveryMessage_KeepsItsBytes()
    {
        var (id, token) = await api.NewTerminalAsync();
        using var socket = await ConnectToHubAsync(token);
        var shown = await ReadAsync(socket, "\"Token\"");
        var qrToken = (string)JsonNode.Parse(shown)!["arguments"]![0]!["qrToken"]!;
        Assert.Equal(
            $$"""{"type":1,"target":"Token","arguments":[{"qrToken":"{{qrToken}}","expires":"TIME"}]}""",
            Mask(shown)
        );

        var file = await PrintAsync(qrToken);
        var job = await ReadAsync(socket, "\"Job\"");
        Assert.Equal(
            $$"""{"type":1,"target":"Job","arguments":[{"id":"GUID","files":[{"filename":"{{file}}","name":"""
                + """
                "\u042F \u0026 I.pdf","sheets":2,"options":{"pages":"1-2","copies":2,"twoSided":true}}],
                """
                + "\"isBadge\":false}]}",
            Mask(job)
        );

        var jobId = (string)JsonNode.Parse(job)!["arguments"]![0]!["id"]!;
        using var cancelled = await api.AdminClient.DeleteAsync(
            $"/api/print/terminals/{id}/jobs/{jobId}",
            Cancellation
        );
        Assert.Equal(
            $$"""{"type":1,"target":"Cancelled","arguments":["{{jobId}}"]}""",
            await ReadAsync(socket, "\"Cancelled\"")
        );

        foreach (var command in new[] { "update", "reboot" })
        {
            await SendCommandAsync(id, command);
            Assert.Equal(
                $$"""{"type":1,"target":"Command","arguments":[{"id":"GUID","command":"{{command}}"}]}""",
                Mask(await ReadAsync(socket, "\"Command\""))
            );
        }

        using var competitor = await ConnectToHubAsync(token);
        var ping = await ReadAsync(socket, "\"Alive\"");
        var invocation = JsonNode.Parse(ping)!["invocationId"];
        Assert.Equal($$"""{"type":1,"invocationId":"{{invocation}}","target":"Alive","arguments":[]}""", ping);
    }

    [Theory]
    [InlineData(false, "")]
    [InlineData(true, "\"id\":\"HEX\",")]
    public async Task PrintApiSocket_EveryFrame_KeepsItsBytes(bool acknowledges, string itemId)
    {
        var (id, token) = await api.NewTerminalAsync();
        using var socket = await ConnectToPrintApiAsync(token);
        var shown = await ReadAsync(socket, "qr_token");
        var qrToken = (string)JsonNode.Parse(shown)!["qr_token"]!;
        Assert.Equal($$"""{"qr_token":"{{qrToken}}"}""", shown);
        if (acknowledges)
        {
            await SendAsync(socket, """{"hello":{"ack":true}}""");
            await api.WaitForHelloMessageAsync(id);
        }

        foreach (var (command, member) in new[] { ("update", "manual_update"), ("reboot", "reboot") })
        {
            await SendCommandAsync(id, command);
            var frame = await ReadAsync(socket, member);
            qrToken = (string)JsonNode.Parse(frame)!["qr_token"]!;
            Assert.Equal($$"""{"qr_token":"{{qrToken}}",{{itemId}}"{{member}}":true}""", Mask(frame));
        }

        var file = await PrintAsync(qrToken);
        var job = await ReadAsync(socket, "\"files\"");
        qrToken = (string)JsonNode.Parse(job)!["qr_token"]!;
        Assert.Equal(
            $$"""{"qr_token":"{{qrToken}}",{{itemId}}"files":[{"filename":"{{file}}","options":"""
                + """{"pages":"1-2","copies":2,"two_sided":true}}]}""",
            Mask(job)
        );
    }

    [Fact]
    public async Task PrintApiSocket_WithAnUnknownToken_KeepsTheBytesOfItsError()
    {
        using var socket = await ConnectToPrintApiAsync("unknown");

        Assert.Equal("""{"error":"Not authenticated"}""", await ReadAsync(socket, "error"));
    }

    private static Task SendAsync(ClientWebSocket socket, string text) =>
        socket.SendAsync(Encoding.UTF8.GetBytes(text), WebSocketMessageType.Text, endOfMessage: true, Cancellation);

    /// <summary>Returns the next message that contains a text, without the hub's record separator.</summary>
    private static async Task<string> ReadAsync(ClientWebSocket socket, string part)
    {
        var buffer = new byte[16 << 10];
        while (true)
        {
            var frame = await socket.ReceiveAsync(buffer, Cancellation).WaitAsync(Poll.Timeout, Cancellation);
            var messages = Encoding.UTF8.GetString(buffer, 0, frame.Count).Split(RecordSeparator);
            if (messages.FirstOrDefault(message => message.Contains(part, StringComparison.Ordinal)) is { } found)
            {
                return found;
            }
        }
    }

    /// <summary>Replaces the values that differ in each run, provided that they have the expected format.</summary>
    private static string Mask(string message)
    {
        var withoutIds = HexIdRegex().Replace(GuidRegex().Replace(message, "\"GUID\""), "\"HEX\"");
        return TimeRegex().Replace(withoutIds, "TIME");
    }

    [GeneratedRegex("\"[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\"", RegexOptions.NonBacktracking)]
    private static partial Regex GuidRegex();

    [GeneratedRegex("\"[0-9a-f]{32}\"", RegexOptions.NonBacktracking)]
    private static partial Regex HexIdRegex();

    [GeneratedRegex(@"\d{4}-\d\d-\d\dT[\d:.]+\+00:00", RegexOptions.NonBacktracking)]
    private static partial Regex TimeRegex();

    private async Task<ClientWebSocket> ConnectToHubAsync(string token)
    {
        var socket = new ClientWebSocket();
        await socket.ConnectAsync(GetSocketUri($"/hubs/terminals?access_token={token}"), Cancellation);
        await SendAsync(socket, """{"protocol":"json","version":1}""" + RecordSeparator);
        return socket;
    }

    private async Task<ClientWebSocket> ConnectToPrintApiAsync(string token)
    {
        var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Authorization", token);
        await socket.ConnectAsync(GetSocketUri("/print/qr"), Cancellation);
        return socket;
    }

    private Uri GetSocketUri(string path) => new($"ws://{api.BaseAddress.Authority}{path}");

    /// <summary>Prints a file whose name needs escaping, and returns its stored name.</summary>
    private async Task<string> PrintAsync(string qrToken)
    {
        var pin = await api.RegisterFileAsync(new { copies = 2, two_sided = true }, "Я & I.pdf");
        using var uploaded = await api.UploadAsync(pin, PdfBuilder.WithPageCount(2));
        var (file, _) = await api.DownloadFileAsync(pin);
        using var printed = await api.PrintAsync(qrToken, pin);
        printed.EnsureSuccessStatusCode();
        return (string)file["storedName"]!;
    }

    private async Task SendCommandAsync(string terminal, string command)
    {
        using var sent = await api.AdminClient.PostAsJsonAsync(
            $"/api/print/terminals/{terminal}/commands",
            new { command },
            Cancellation
        );
        sent.EnsureSuccessStatusCode();
    }
}
