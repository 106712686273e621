namespace Actors.Bench.Tallying;

/// <summary>
/// A prebuilt sync request for one reader. Only the UUIDs and timestamps are overwritten for each request.
/// </summary>
internal sealed class PrebuiltSyncRequest
{
    private const string UuidPlaceholder = "00000000-0000-0000-0000-000000000000";
    private const string TypePlaceholder = "seen";
    private const string TimePlaceholder = "0000000000.000000";

    /// <summary>How far a request's <c>since</c> cursor lies in the past, in seconds.</summary>
    private const double CursorLagSeconds = 0.05;

    private static ReadOnlySpan<byte> CursorJsonPrefix => "\"timestamp\":"u8;

    private readonly byte[] _bytes;
    private readonly int[] _uuidOffsets;
    private readonly int[] _timeOffsets;
    private readonly int[] _typeOffsets;
    private readonly int _scansPerRequest;

    /// <param name="server">The base address of the API.</param>
    /// <param name="reader">The reader's UUID.</param>
    /// <param name="batch">The number of scans per request. With 0, the request only polls.</param>
    /// <param name="usesNumericCursor">
    /// Whether to send scans as the oldest clients do. The API then assumes that the door has admitted every visitor.
    /// </param>
    public PrebuiltSyncRequest(Uri server, string reader, int batch, bool usesNumericCursor = false)
    {
        _scansPerRequest = batch;
        var rows = string.Join(
            ',',
            Enumerable.Repeat(
                $$"""{"certificate":"{{UuidPlaceholder}}","event":"{{UuidPlaceholder}}","type":"{{TypePlaceholder}}","timestamp":{{TimePlaceholder}}}""",
                batch
            )
        );
        var since = batch == 0 || usesNumericCursor ? TimePlaceholder : $"\"{TimePlaceholder}\"";

        // When sending scans, request at most one event in the response. A real page receives the other events through
        // SignalR.
        var body = $$"""{"limit":{{(batch == 0 ? 1_000 : 1)}},"since":{{since}},"events":[{{rows}}]}""";
        var text =
            $"POST /pointage/?uuid={reader} HTTP/1.1\r\nHost: {server.Authority}\r\nContent-Type: "
            + $"application/json\r\nContent-Length: {body.Length}\r\n\r\n{body}";
        _bytes = Encoding.ASCII.GetBytes(text);
        _uuidOffsets = FindOffsets(text, UuidPlaceholder, 2 * batch);
        _timeOffsets = FindOffsets(text, TimePlaceholder, batch + 1);
        _typeOffsets = FindOffsets(text, TypePlaceholder, batch);
        WriteTime(GetUnixSeconds() - CursorLagSeconds, _timeOffsets[0]);
    }

    /// <summary>Posts a batch of entries or a batch of exits, and checks that the API accepted each one.</summary>
    /// <exception cref="InvalidDataException">A scan was refused or not confirmed.</exception>
    public void SendPassages(RawConnection connection, Func<Guid> certificate, bool areExits)
    {
        var type = areExits ? "exit"u8 : "seen"u8;
        foreach (var offset in _typeOffsets)
        {
            type.CopyTo(_bytes.AsSpan(offset));
        }

        WriteScans(certificate);
        var response = connection.SendAndReceive(_bytes);
        EnsureAllDecided(response, response.Count(areExits ? "{\"outcome\":\"left\""u8 : "{\"outcome\":\"first\""u8));
    }

    /// <summary>Posts a batch of scans and checks that each has an outcome.</summary>
    /// <param name="connection">The connection to use.</param>
    /// <param name="certificate">Returns the certificate for the next scan.</param>
    /// <exception cref="InvalidDataException">An outcome is missing or not confirmed.</exception>
    public void Send(RawConnection connection, Func<Guid> certificate)
    {
        WriteScans(certificate);
        var response = connection.SendAndReceive(_bytes);
        var decided = response.Count("{\"outcome\":\"first\""u8) + response.Count("{\"outcome\":\"duplicate\""u8);
        EnsureAllDecided(response, decided);
        if (_scansPerRequest == 0)
        {
            response
                .Slice(response.IndexOf(CursorJsonPrefix) + CursorJsonPrefix.Length, TimePlaceholder.Length)
                .CopyTo(_bytes.AsSpan(_timeOffsets[0]));
        }
    }

    private void WriteScans(Func<Guid> certificate)
    {
        if (_scansPerRequest == 0)
        {
            return;
        }

        var now = GetUnixSeconds();
        WriteTime(now - CursorLagSeconds, _timeOffsets[0]);
        for (var i = 0; i < _scansPerRequest; i++)
        {
            certificate().TryFormat(_bytes.AsSpan(_uuidOffsets[2 * i]), out _);
            Guid.CreateVersion7().TryFormat(_bytes.AsSpan(_uuidOffsets[2 * i + 1]), out _);
            WriteTime(now, _timeOffsets[i + 1]);
        }
    }

    private void EnsureAllDecided(ReadOnlySpan<byte> response, int decided)
    {
        if (decided != _scansPerRequest || !response.StartsWith("{\"err\":0,"u8))
        {
            throw new InvalidDataException(
                $"{decided} of {_scansPerRequest} outcomes in {Encoding.UTF8.GetString(response)}"
            );
        }
    }

    private void WriteTime(double time, int offset) =>
        time.TryFormat(_bytes.AsSpan(offset), out _, TimePlaceholder, CultureInfo.InvariantCulture);

    private static double GetUnixSeconds() => TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;

    private static int[] FindOffsets(string text, string what, int count)
    {
        var offsets = new int[count];
        for (int i = 0, from = 0; i < count; i++, from = offsets[i - 1] + what.Length)
        {
            offsets[i] = text.IndexOf(what, from, StringComparison.Ordinal);
        }

        return offsets;
    }
}
