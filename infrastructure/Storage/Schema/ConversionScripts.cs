using System.Data;
using System.Data.Common;
using Dapper;
using DbUp.Engine;
using DbUp.Engine.Transactions;
using Npgsql;

namespace Actors.Storage;

/// <summary>Gives DbUp each <see cref="RowConversion"/> as a code script, which runs when its text is read.</summary>
internal sealed class ConversionScripts(IReadOnlyList<ModuleSchema> modules) : IScriptProvider
{
    public IEnumerable<string> Names => modules.SelectMany(module => module.Conversions, GetName);

    public IEnumerable<SqlScript> GetScripts(IConnectionManager connectionManager) =>
        modules.SelectMany(
            module => module.Conversions,
            (module, conversion) =>
                new LazySqlScript(GetName(module, conversion), () =>
                    connectionManager.ExecuteCommandsWithManagedConnection(create => Run(conversion, create))
                )
        );

    private static string GetName(ModuleSchema module, RowConversion conversion) =>
        $"{Schema.TablesFolder}/{module.Name}-{conversion.Name}";

    /// <returns>The script's text, which has nothing left to do.</returns>
    private static string Run(RowConversion conversion, Func<IDbCommand> createCommand)
    {
        using var command = createCommand();
        var connection = (DbConnection)command.Connection!;
        if (connection is NpgsqlConnection)
        {
            connection.Execute(Schema.PostgresScriptSettings);
        }

#pragma warning disable VSTHRD002 // The database is opened in synchronous startup code, which has no context to block.
        conversion.RunAsync(new ConversionTables(connection)).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
        return "SELECT 1";
    }
}
