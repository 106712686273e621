using System.Net.Sockets;
using Actors.Api.Printing;

namespace Actors.ApiKit;

/// <summary>Starts uploads that never finish, each on its own connection.</summary>
/// <param name="dataPath">The data folder of the API.</param>
/// <param name="sentBytes">The number of bytes that each upload sends before it stalls.</param>
internal sealed class StalledUploads(Uri server, string dataPath, int sentBytes) : IDisposable
{
    private readonly List<TcpClient> _connections = [];
    private readonly List<Task> _requests = [];

    /// <summary>
    /// The minimum number of bytes of each upload that reach the disk. The API may keep the rest in a memory buffer.
    /// </summary>
    public int MinBytesOnDisk => sentBytes - (128 << 10);

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Creates a valid PDF that is padded to exactly this length.</summary>
    public static byte[] CreatePaddedPdf(int length)
    {
        var pdf = PdfBuilder.WithPageCount(1);
        Array.Resize(ref pdf, length);
        return pdf;
    }

    public Task BeginDocumentUploadAsync(string pin, string? token = null) =>
        BeginUploadAsync($"PUT /api/print/files/{pin}/document", [], token: token);

    public Task BeginMultipartUploadAsync(string pin) =>
        BeginUploadAsync(
            $"POST /print/file/{pin}",
            [.. "--x\r\nContent-Disposition: form-data; name=\"file\"\r\nContent-Type: application/pdf\r\n\r\n"u8],
            "multipart/form-data; boundary=x"
        );

    public Task BeginPrintJobAsync(TestPrinter printer) =>
        BeginUploadAsync(
            $"POST {new Uri(printer.IppUrl).AbsolutePath}",
            IppClient.BuildRequest(printer, IppPrinter.Operation.PrintJob, [])
        );

    public List<long> GetSpoolFileSizes() =>
        [
            .. Directory
                .GetFiles(Path.Combine(dataPath, "files", ".spool"))
                .Select(path => new FileInfo(path))
                .Where(file => file.Exists)
                .Select(file => file.Length),
        ];

    /// <summary>Closes the connections, and waits until the API has removed their files.</summary>
    public Task AbortAsync()
    {
        Dispose();
        return Eventually.TrueAsync(() => GetSpoolFileSizes().Count == 0);
    }

    public void Dispose() => _connections.ForEach(connection => connection.Dispose());

    private static async Task SendAndWaitForResponseAsync(NetworkStream stream, byte[] request)
    {
        try
        {
            await stream.WriteAsync(request, Cancellation);
            await stream.ReadExactlyAsync(new byte[1], Cancellation);
        }
        catch (IOException)
        {
            // The API closed the connection. Treat this as a response, because the request is over either way.
        }
    }

    /// <summary>
    /// Starts an upload without finishing it. Then waits until each upload so far is either rejected or in a spool
    /// file.
    /// </summary>
    private async Task BeginUploadAsync(
        string route,
        byte[] prefix,
        string type = "application/octet-stream",
        string? token = null
    )
    {
        var connection = new TcpClient();
        _connections.Add(connection);
        await connection.ConnectAsync(server.Host, server.Port, Cancellation);
        var head =
            $"{route} HTTP/1.1\r\nHost: localhost\r\nContent-Type: {type}\r\nTransfer-Encoding: chunked\r\n"
            + (token is null ? "\r\n" : $"Authorization: Bearer {token}\r\n\r\n")
            + $"{prefix.Length + sentBytes:x}\r\n";
        byte[] request = [.. Encoding.ASCII.GetBytes(head), .. prefix, .. new byte[sentBytes], .. "\r\n"u8];
        _requests.Add(SendAndWaitForResponseAsync(connection.GetStream(), request));
        await Eventually.TrueAsync(() =>
        {
            var open = _requests.Count(sent => !sent.IsCompleted);
            var sizes = GetSpoolFileSizes();
            return open > 0 && sizes.Count == open && sizes.TrueForAll(size => size >= MinBytesOnDisk);
        });
    }
}
