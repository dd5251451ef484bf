using System.ComponentModel;
using System.Diagnostics;
using System.IO.Compression;
using Microsoft.Extensions.Logging;
using Trading.Parsing;

namespace Trading.Silo.Onsite.Dossiers;

/// <summary>
/// Converts a PDF to OFD (GB/T 33190) with the configured program. It uses pipes, so that no plaintext reaches the
/// disk.
/// </summary>
public sealed partial class OfdConverter(DossierOptions options, ILogger<OfdConverter> log)
{
    /// <summary>The size limit of the output.</summary>
    public const int MaxOutputBytes = 64 << 20;

    public bool IsSet => options.Converter.Length > 0;

    /// <summary>
    /// Converts a PDF to OFD. Logs the cause and returns null if the converter program is missing, fails, times out or
    /// produces no OFD.
    /// </summary>
    public async Task<byte[]?> Convert(byte[] pdf, CancellationToken cancellation)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(options.ConverterTime);
        try
        {
            var ofd = await Run(pdf, timeout.Token);
            var hasRoot = await ParserQueue.Requests.Run(
                new MemoryStream(ofd), "OFD.xml", static (zip, root) => new ZipArchive(zip).GetEntry(root) is not null, cancellation);
            return hasRoot.Value ? ofd : throw new InvalidDataException("The converter's output contains no OFD.xml.");
        }
        catch (Exception e)
            when (!cancellation.IsCancellationRequested
                && e is Win32Exception or IOException or InvalidDataException or OperationCanceledException)
        {
            Failed(log, options.Converter, e is OperationCanceledException ? "The converter took longer than Dossier:ConverterTime." : e.Message);
            return null;
        }
    }

    private static async Task Feed(Stream input, byte[] pdf, CancellationToken cancellation)
    {
        try
        {
            await using (input)
            {
                await input.WriteAsync(pdf, cancellation);
            }
        }
        catch (Exception e) when (e is IOException or OperationCanceledException or ObjectDisposedException)
        {
            // The program closed its input. Its exit code and output determine the result.
        }
    }

    private async Task<byte[]> Run(byte[] pdf, CancellationToken cancellation)
    {
        using var program = Process.Start(new ProcessStartInfo(options.Converter) { RedirectStandardInput = true, RedirectStandardOutput = true })!;
        var feeding = Feed(program.StandardInput.BaseStream, pdf, cancellation);
        try
        {
            using var ofd = new MemoryStream();
            var buffer = new byte[1 << 16];
            for (int read; (read = await program.StandardOutput.BaseStream.ReadAsync(buffer, cancellation)) > 0;)
            {
                ofd.Write(
                    buffer,
                    0,
                    ofd.Length + read <= MaxOutputBytes
                        ? read
                        : throw new InvalidDataException($"The converter wrote more than {MaxOutputBytes} bytes."));
            }

            await program.WaitForExitAsync(cancellation);
            return program.ExitCode == 0 ? ofd.ToArray() : throw new IOException($"The converter exited with code {program.ExitCode}.");
        }
        finally
        {
            program.Kill(entireProcessTree: true);
            await feeding;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Converter {Program} produced no OFD file; the dossier lists it as missing: {Cause}")]
    private static partial void Failed(ILogger log, string program, string cause);
}
