namespace Actors.Bench.Printing;

/// <summary>
/// Measures how many print files the API registers per second, with and without uploading their content.
/// </summary>
internal static class PrintUploads
{
    private const int FileBytes = 189_000;
    private const int Rounds = 3;
    private static readonly TimeSpan s_roundDuration = TimeSpan.FromSeconds(5);

    /// <summary>
    /// The Authorization header with the admin token. The benchmark uploads as an administrator to avoid the member
    /// quota.
    /// </summary>
    private static readonly string s_authorizationHeader = $"Authorization: Bearer {ApiProcess.AdminToken}\r\n";

    public static async Task RunAsync()
    {
        await using var server = await ApiProcess.StartAsync(CancellationToken.None);
        using var shop = new PrintBenchSetup(server);
        await shop.CreateMemberAsync();
        var health = BuildRequest(server.BaseAddress, "GET /healthz", "", [], "");
        var register = BuildRequest(
            server.BaseAddress,
            "POST /print/file",
            "application/json",
            """{"filename":"a.pdf"}"""u8.ToArray(),
            s_authorizationHeader
        );
        var upload = BuildMultipartBody(PdfBuilder.LargerThan(FileBytes));
        Console.WriteLine(
            $"medians of {Rounds} rounds of {s_roundDuration.TotalSeconds:0} s; print-api registered 142 a second and "
                + "took 42 files of 189 KB a second"
        );
        foreach (var callers in (int[])[16, 64])
        {
            MeasureAndPrint($"baseline: GET /healthz, {callers} connections", callers, (_, connection) =>
                connection.SendAndReceive(health)
            );
            MeasureAndPrint($"register, {callers} connections", callers, (_, connection) =>
                connection.SendAndReceive(register)
            );
            MeasureAndPrint(
                $"register + upload of {FileBytes / 1000} KB, {callers} connections",
                callers,
                (_, connection) =>
                {
                    var response = Encoding.UTF8.GetString(connection.SendAndReceive(register));
                    var pin = response[(response.IndexOf("\"pin\":\"", StringComparison.Ordinal) + 7)..][..6];
                    connection.Send(
                        Encoding.ASCII.GetBytes(
                            $"POST /print/file/{pin} HTTP/1.1\r\nHost: "
                                + $"{server.BaseAddress.Authority}\r\n{s_authorizationHeader}Content-Type: multipart/form-data; "
                                + $"boundary=cut\r\nContent-Length: {upload.Length}\r\n\r\n"
                        )
                    );
                    connection.SendAndReceive(upload);
                }
            );
        }

        void MeasureAndPrint(string what, int callers, Action<int, RawConnection> exchange)
        {
            var rates = new List<double>();
            LatencySamples? latencies = null;
            for (var round = 0; round < Rounds; round++)
            {
                var connections = Enumerable
                    .Range(0, callers)
                    .Select(_ => new RawConnection(server.BaseAddress))
                    .ToList();
                var until =
                    TimeProvider.System.GetTimestamp()
                    + (long)(s_roundDuration.TotalSeconds * TimeProvider.System.TimestampFrequency);
                var result = ClosedLoop.Run(connections, (number, connection) =>
                {
                    exchange(number, connection);
                    return TimeProvider.System.GetTimestamp() < until;
                });
                connections.ForEach(connection => connection.Dispose());
                rates.Add(result.Latencies.Count / result.Elapsed.TotalSeconds);
                latencies = result.Latencies;
            }

            Console.WriteLine(
                $"{what, -56} {rates.Order().ElementAt(Rounds / 2), 9:0} a second; last round {latencies}"
            );
        }
    }

    private static byte[] BuildRequest(Uri server, string line, string type, byte[] body, string headers)
    {
        var contentHeaders = type.Length == 0 ? "" : $"Content-Type: {type}\r\nContent-Length: {body.Length}\r\n";
        var head = $"{line} HTTP/1.1\r\nHost: {server.Authority}\r\n{headers}{contentHeaders}\r\n";
        return [.. Encoding.ASCII.GetBytes(head), .. body];
    }

    private static byte[] BuildMultipartBody(byte[] content) =>
        [
            .. "--cut\r\nContent-Disposition: form-data; name=\"file\"; filename=\"a.pdf\"\r\n"u8,
            .. "Content-Type: application/pdf\r\n\r\n"u8,
            .. content,
            .. "\r\n--cut--\r\n"u8,
        ];
}
