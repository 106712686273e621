using System.Buffers.Text;
using System.Net;
using System.Net.Sockets;

namespace Actors.Bench.Support;

/// <summary>
/// A keep-alive HTTP/1.1 connection that sends prebuilt requests with blocking calls. It uses a tenth of HttpClient's
/// CPU time, which leaves more for the API process under test.
/// </summary>
internal sealed class RawConnection : IDisposable
{
    private static readonly TimeSpan s_receiveTimeout = TimeSpan.FromSeconds(30);

    private readonly Socket _socket = new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
    {
        NoDelay = true,
    };
    private byte[] _buffer = new byte[16 << 10];

    public RawConnection(Uri server)
    {
        _socket.ReceiveTimeout = (int)s_receiveTimeout.TotalMilliseconds;
        _socket.Connect(server.Host, server.Port);
    }

    /// <summary>Sends a request and returns the response body. The next call overwrites the returned bytes.</summary>
    /// <exception cref="InvalidDataException">The status is not 200.</exception>
    public ReadOnlySpan<byte> SendAndReceive(ReadOnlySpan<byte> request)
    {
        var body = SendAndReceive(request, out var status);
        return status == HttpStatusCode.OK
            ? body
            : throw new InvalidDataException($"Status {(int)status}: {Encoding.UTF8.GetString(body)}");
    }

    /// <summary>Sends a request and returns the response body, whatever the status.</summary>
    public ReadOnlySpan<byte> SendAndReceive(ReadOnlySpan<byte> request, out HttpStatusCode status)
    {
        Send(request);
        var received = 0;
        int headers;
        do
        {
            received += Receive(received);
            headers = _buffer.AsSpan(0, received).IndexOf("\r\n\r\n"u8);
        } while (headers < 0);

        status = (HttpStatusCode)int.Parse(_buffer.AsSpan("HTTP/1.1 ".Length, 3), CultureInfo.InvariantCulture);
        var length = ParseContentLength(_buffer.AsSpan(0, headers));
        var start = headers + 4;
        while (length is { } known ? received < start + known : !_buffer.AsSpan(0, received).EndsWith("0\r\n\r\n"u8))
        {
            received += Receive(received);
        }

        return _buffer.AsSpan(start, received - start);
    }

    /// <summary>Sends bytes without waiting for a response, for example the first part of a request.</summary>
    public void Send(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
        {
            bytes = bytes[_socket.Send(bytes)..];
        }
    }

    public void Dispose() => _socket.Dispose();

    private int Receive(int at)
    {
        if (at == _buffer.Length)
        {
            Array.Resize(ref _buffer, _buffer.Length * 2);
        }

        var count = _socket.Receive(_buffer.AsSpan(at));
        return count > 0 ? count : throw new IOException("The server closed the connection.");
    }

    /// <summary>Returns the content length, or null for a chunked response.</summary>
    private static int? ParseContentLength(ReadOnlySpan<byte> headers)
    {
        var name = "\r\nContent-Length: "u8;
        var at = headers.IndexOf(name);
        return at >= 0 && Utf8Parser.TryParse(headers[(at + name.Length)..], out int length, out _) ? length : null;
    }
}
