using System.Net;

namespace Actors.Bench.Tallying;

/// <summary>A reader that uploads one scan per request, and receives all of its campaign's events from its cursor.</summary>
internal sealed class FollowingReader(Uri server, string reader)
{
    private string _cursor = "";

    private static ReadOnlySpan<byte> CursorPrefix => "{\"err\":0,\"data\":{\"timestamp\":\""u8;

    /// <summary>Posts the next entry or exit, and returns whether it was confirmed.</summary>
    /// <exception cref="InvalidDataException">The request was rejected.</exception>
    public bool TryScan(RawConnection connection, AttendeeGroup attendees)
    {
        var type = attendees.IsLeaving ? "exit" : "seen";
        var now = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds() / 1000.0;
        var body = string.Create(
            CultureInfo.InvariantCulture,
            $$"""{"since":"{{_cursor}}","events":[{"certificate":"{{attendees.TakeNext()}}","event":"{{Guid.CreateVersion7()}}","type":"{{type}}","timestamp":{{now:0.000}}}]}"""
        );
        var request =
            $"POST /pointage/?uuid={reader} HTTP/1.1\r\nHost: {server.Authority}\r\nContent-Type: application/json\r\n"
            + $"Content-Length: {body.Length}\r\n\r\n{body}";
        var response = connection.SendAndReceive(Encoding.ASCII.GetBytes(request), out var status);
        if (status == HttpStatusCode.ServiceUnavailable)
        {
            // For a door, this means the same as "unconfirmed" (docs/how-to/own-reader.md).
            return false;
        }

        var start = response.IndexOf(CursorPrefix);
        if (start < 0)
        {
            throw new InvalidDataException($"No cursor in {Encoding.UTF8.GetString(response)}");
        }

        var cursor = response[(start + CursorPrefix.Length)..];
        _cursor = Encoding.ASCII.GetString(cursor[..cursor.IndexOf((byte)'"')]);
        return response.IndexOf("{\"outcome\":\"unconfirmed\""u8) < 0;
    }
}
