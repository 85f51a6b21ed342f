from = mise en vente : { $time }
