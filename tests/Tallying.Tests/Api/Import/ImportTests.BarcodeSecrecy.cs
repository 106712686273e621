using Dapper;
using Microsoft.Data.Sqlite;

namespace Actors.Tallying.Tests.Api;

// Checks that an imported barcode is never stored or returned in clear.
public sealed partial class ImportTests
{
    [Theory]
    [InlineData("keep=2,4,5")]
    [InlineData("columns=reference:2,category:4,type:2")]
    [InlineData("columns=name:2,firstName:4,reference:5,type:4&keep=1,2")]
    public async Task Import_WhicheverColumnsAreMapped_StoresAndReturnsNoBarcode(string query)
    {
        var marker = $"marker{Guid.NewGuid():N}";
        var file = $"""
            Name;Secret;Email;Link;Order barcodes
            Ada;{marker}+a;ada@example.org;https://shop.example/t?code={marker}%2Ba;{marker}+b
            Bob {marker}+b;{marker}+b;{marker}+b@example.org;Ticket-{marker.ToUpperInvariant()}+B;{marker}+a
            Cy;{marker}+b;;;
            """;
        var texts = new List<string>();
        foreach (var options in (string[])[$"preview=true&{query}", query])
        {
            using var response = await PostImportFileAsync(new StringContent(file), options);
            texts.Add(await response.Content.ReadAsStringAsync(Cancellation));
        }

        // This file has no barcode column, but repeats a barcode that the campaign has by now.
        await ImportAsync($"Name;Ticket #\nDi;{marker}+a");
        var tickets = await ListAttendeesAsync();
        Assert.Equal((3, 2), (tickets.Length, tickets.Count(ticket => ticket.Barcodes is not null)));

        var reader = await _campaign.NewReaderAsync();
        string[] paths =
        [
            $"/api/campaigns/{_campaign.Slug}/certificates",
            $"/api/campaigns/{_campaign.Slug}/attendance.csv?status=all",
            $"/api/campaigns/{_campaign.Slug}/events",
            $"/pointage/configuration?uuid={reader}",
            $"/pointage/certificates?uuid={reader}",
            "/api/audit",
            .. tickets.Select(holder => $"/api/campaigns/{_campaign.Slug}/certificates/{holder.Id}"),
        ];
        foreach (var path in paths)
        {
            texts.Add(await _campaign.StaffClient.GetStringAsync(path.ToUri(), Cancellation));
        }

        var stored = await ReadAllStoredValuesAsync();
        Assert.Contains("ada@example.org", stored);
        Assert.DoesNotContain(texts.Concat(stored), text => text.Contains(marker, StringComparison.OrdinalIgnoreCase));
    }

    /// <summary>Returns every value of every table in the API's databases as text.</summary>
    private async Task<List<string>> ReadAllStoredValuesAsync()
    {
        var values = new List<string>();
        foreach (var database in Directory.GetFiles(api.DataPath, "*.db"))
        {
            await using var connection = new SqliteConnection($"Data Source={database};Pooling=false");
            var tables = await connection.QueryAsync<string>("SELECT name FROM sqlite_schema WHERE type = 'table'");
            foreach (var table in tables)
            {
                var rows = await connection.QueryAsync<object>($"SELECT * FROM \"{table}\"");
                values.AddRange(
                    rows.Cast<IDictionary<string, object?>>()
                        .SelectMany(row => row.Values)
                        .Select(value => value is byte[] bytes ? Encoding.UTF8.GetString(bytes) : $"{value}")
                );
            }
        }

        return values;
    }
}
