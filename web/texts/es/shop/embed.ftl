from = a la venta: { $time }
