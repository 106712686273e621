namespace Actors.Bench.Tallying;

/// <summary>The bytes of one reader's synchronisation, made once; each request only gets new uuids and a new time in their places.</summary>
internal sealed class SyncPost
{
    private const string NoUuid = "00000000-0000-0000-0000-000000000000";
    private const string NoTime = "0000000000.000000";

    /// <summary>When a scan was last sent, in seconds: who asks for what came after it is up to date.</summary>
    private static double s_lastScan;

    /// <summary>How far behind the clock its cursor is, in seconds.</summary>
    private const double UpToDate = 0.05;

    private static ReadOnlySpan<byte> Cursor => "\"timestamp\":"u8;

    private readonly byte[] _bytes;
    private readonly int[] _uuids;
    private readonly int[] _times;
    private readonly int _batch;
    private bool _isUpToDate;

    /// <param name="server">Where it goes.</param>
    /// <param name="reader">The reader.</param>
    /// <param name="batch">Scans in each; without any it only asks.</param>
    public SyncPost(Uri server, string reader, int batch)
    {
        _batch = batch;
        var rows = string.Join(
            ',',
            Enumerable.Repeat($$"""{"certificate":"{{NoUuid}}","event":"{{NoUuid}}","timestamp":{{NoTime}}}""", batch)
        );
        // with scans one event is enough, as a page hears of the others by the hub
        var body = $$"""{"limit":{{(batch == 0 ? 1_000 : 1)}},"since":{{NoTime}},"events":[{{rows}}]}""";
        var text =
            $"POST /pointage/?uuid={reader} HTTP/1.1\r\nHost: {server.Authority}\r\nContent-Type: application/json\r\nContent-Length: {body.Length}\r\n\r\n{body}";
        _bytes = Encoding.ASCII.GetBytes(text);
        _uuids = Places(text, NoUuid, 2 * batch);
        _times = Places(text, NoTime, batch + 1);
    }

    /// <summary>Hands the scans of these certificates in; returns when all have their outcomes.</summary>
    /// <param name="connection">Where to.</param>
    /// <param name="certificate">The certificate of the next scan.</param>
    /// <param name="repeated">The event of a scan that is sent again, instead of a new one.</param>
    /// <exception cref="InvalidDataException">An outcome is missing or not confirmed.</exception>
    public void Send(RawConnection connection, Func<Guid> certificate, Guid? repeated = null)
    {
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;
        if (_batch > 0 || !_isUpToDate)
        {
            Write((_batch > 0 ? now : s_lastScan) - UpToDate, _times[0]);
        }

        s_lastScan = _batch > 0 ? now : s_lastScan;
        for (var i = 0; i < _batch; i++)
        {
            certificate().TryFormat(_bytes.AsSpan(_uuids[2 * i]), out _);
            (repeated ?? Guid.CreateVersion7()).TryFormat(_bytes.AsSpan(_uuids[2 * i + 1]), out _);
            Write(now, _times[i + 1]);
        }

        var answer = connection.Exchange(_bytes);
        var decided = answer.Count("{\"outcome\":\"first\""u8) + answer.Count("{\"outcome\":\"duplicate\""u8);
        if (decided != _batch || !answer.StartsWith("{\"err\":0,"u8))
        {
            throw new InvalidDataException($"{decided} of {_batch} outcomes in {Encoding.UTF8.GetString(answer)}");
        }

        if (_batch == 0)
        {
            answer.Slice(answer.IndexOf(Cursor) + Cursor.Length, NoTime.Length).CopyTo(_bytes.AsSpan(_times[0]));
            _isUpToDate = true;
        }
    }

    private void Write(double time, int place) =>
        time.TryFormat(_bytes.AsSpan(place), out _, NoTime, CultureInfo.InvariantCulture);

    private static int[] Places(string text, string what, int count)
    {
        var places = new int[count];
        for (int i = 0, from = 0; i < count; i++, from = places[i - 1] + what.Length)
        {
            places[i] = text.IndexOf(what, from, StringComparison.Ordinal);
        }

        return places;
    }
}
