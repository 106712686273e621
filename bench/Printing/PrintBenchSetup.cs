using System.Net.Http.Headers;

namespace Actors.Bench.Printing;

/// <summary>Sets up the member, terminals and files for the printing benchmarks.</summary>
internal sealed class PrintBenchSetup(ApiProcess server) : IDisposable
{
    public const string Surname = "ADA";
    public const string MemberNumber = "1815";

    private readonly HttpClient _admin = server.CreateClient();

    /// <summary>Creates the member who owns the files that the benchmarks print.</summary>
    public async Task CreateMemberAsync()
    {
        var members = new
        {
            users = new[]
            {
                new
                {
                    username = Surname,
                    union_number = MemberNumber,
                    student_number = (string?)null,
                },
            },
        };
        using var put = await _admin.PostAsJsonAsync(ToUri("/print/is_union_member"), members);
        put.EnsureSuccessStatusCode();
    }

    /// <summary>Creates terminals and returns their tokens.</summary>
    public async Task<IReadOnlyList<string>> CreateTerminalsAsync(int count)
    {
        var tokens = new List<string>();
        for (var i = 0; i < count; i++)
        {
            using var made = await _admin.PostAsJsonAsync(
                ToUri("/api/print/terminals"),
                new { name = $"terminal {i}" }
            );
            made.EnsureSuccessStatusCode();
            tokens.Add((await made.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("token").GetString()!);
        }

        return tokens;
    }

    /// <summary>Uploads a file and returns its PIN.</summary>
    public async Task<string> UploadFileAsync()
    {
        using var registered = await _admin.PostAsJsonAsync(
            ToUri("/print/file"),
            new
            {
                surname = Surname,
                number = MemberNumber,
                filename = "a.pdf",
            }
        );
        registered.EnsureSuccessStatusCode();
        var pin = (await registered.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("pin").GetString()!;
        using var part = new ByteArrayContent(PdfBuilder.WithPageCount(1))
        {
            Headers = { ContentType = MediaTypeHeaderValue.Parse("application/pdf") },
        };
        using var body = new MultipartFormDataContent { { part, "file", "a.pdf" } };
        using var uploaded = await _admin.PostAsync(ToUri($"/print/file/{pin}"), body);
        uploaded.EnsureSuccessStatusCode();
        return pin;
    }

    public void Dispose() => _admin.Dispose();

    private static Uri ToUri(string path) => new(path, UriKind.Relative);
}
