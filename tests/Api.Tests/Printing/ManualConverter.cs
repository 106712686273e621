using System.Net.Sockets;

namespace Actors.Api.Tests.Printing;

/// <summary>Lets a test play the converter, so that it decides when a conversion ends.</summary>
internal static class ManualConverter
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <summary>Answers the request for the list of formats, and returns the connection of the next request.</summary>
    public static async Task<TcpClient> AcceptConversionAsync(this TcpListener converter)
    {
        while (true)
        {
            var connection = await converter.AcceptTcpClientAsync(Cancel);
            using var reader = new StreamReader(connection.GetStream(), leaveOpen: true);
            if (await reader.ReadLineAsync(Cancel) is not "list")
            {
                return connection;
            }

            await connection.GetStream().WriteAsync("4\njpeg"u8.ToArray(), Cancel);
            connection.Dispose();
        }
    }
}
